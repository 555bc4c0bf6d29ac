package dev.faultline.spark.driver;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.spark.SparkFiles;
import scala.Tuple2;

/**
 * Calls a worker class on an executor. Faultline has its own class loader there, so that its libraries cannot conflict
 * with Spark's.
 *
 * @param worker the name of a class that implements a functional interface of the JDK
 * @param jars the paths of Faultline's jars, or their names if Spark has shipped them
 */
record ExecutorTask(String worker, List<String> jars) implements Serializable {
    private static final Map<ExecutorTask, Object> WORKERS = new ConcurrentHashMap<>();

    /** One for all workers, so that nothing is loaded and compiled twice. */
    private static final Map<List<String>, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    @SuppressWarnings("unchecked") // the request determines the worker's type
    byte[] perform(byte[] part) {
        return inOwnLoader(function -> ((Function<byte[], byte[]>) function).apply(part));
    }

    /** Maps a part to its data for each group. */
    @SuppressWarnings("unchecked") // the request determines the worker's type
    Iterator<Tuple2<Integer, byte[]>> map(byte[] part) {
        return inOwnLoader(function -> ((Function<byte[], Map<Integer, byte[]>>) function).apply(part))
                .entrySet()
                .stream()
                .map(group -> new Tuple2<>(group.getKey(), group.getValue()))
                .iterator();
    }

    /** The result of a group; none for an empty group. */
    @SuppressWarnings("unchecked") // the request determines the worker's type
    Iterator<byte[]> reduce(byte[] request, Iterator<byte[]> pieces) {
        List<byte[]> all = new ArrayList<>();
        pieces.forEachRemaining(all::add);
        if (all.isEmpty()) {
            return Collections.emptyIterator();
        }
        byte[] answer =
                inOwnLoader(function -> ((BiFunction<byte[], List<byte[]>, byte[]>) function).apply(request, all));
        return List.of(answer).iterator();
    }

    private <T> T inOwnLoader(Function<Object, T> use) {
        Object function = WORKERS.computeIfAbsent(this, ExecutorTask::load);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(function.getClass().getClassLoader());
        try {
            return use.apply(function);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private Object load() {
        try {
            URL[] urls = new URL[jars.size()];
            for (int i = 0; i < urls.length; i++) {
                File jar = new File(jars.get(i));
                urls[i] = (jar.isAbsolute() ? jar : new File(SparkFiles.get(jar.getName())))
                        .toURI()
                        .toURL();
            }
            ClassLoader loader = LOADERS.computeIfAbsent(
                    jars, any -> new URLClassLoader(urls, ClassLoader.getPlatformClassLoader()));
            Constructor<?> constructor = loader.loadClass(worker).getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("no " + worker + " on this machine: " + e, e);
        }
    }
}
