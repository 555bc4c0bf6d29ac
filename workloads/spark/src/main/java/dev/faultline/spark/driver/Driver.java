package dev.faultline.spark.driver;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.spark.HashPartitioner;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * The Spark driver process. It reads requests from standard input and writes results to standard output, as
 * {@link Frames}. It exits at the end of its input, and so does not outlive its parent.
 */
public final class Driver {
    /** A setting: whether Faultline's jars have to be sent to the machines, or are found there under the same paths. */
    public static final String SENT = "spark.faultline.sent";

    private final JavaSparkContext spark;
    private final DataOutputStream out;
    private final List<String> jars = new ArrayList<>();

    private Driver(JavaSparkContext spark, DataOutputStream out) {
        this.spark = spark;
        this.out = out;
    }

    /** @param jars the class path that the workers need */
    public static void main(String[] jars) throws IOException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        try (JavaSparkContext spark = new JavaSparkContext(new SparkConf())) {
            Driver driver = new Driver(spark, new DataOutputStream(answers));
            boolean sent = spark.getConf().getBoolean(SENT, true);
            for (String jar : jars) {
                if (sent) {
                    spark.addFile(jar);
                }
                driver.jars.add(sent ? jar.substring(jar.lastIndexOf('/') + 1) : jar);
            }
            driver.serve(new DataInputStream(System.in));
        }
    }

    private void serve(DataInputStream in) throws IOException {
        out.write(Frames.READY);
        out.writeInt(spark.defaultParallelism());
        out.flush();
        ExecutorService pool = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "errand");
            thread.setDaemon(true);
            return thread;
        });
        for (int frame = in.read(); frame >= 0; frame = in.read()) {
            int number = in.readInt();
            if (frame == Frames.PERFORM) {
                ExecutorTask worker = new ExecutorTask(in.readUTF(), jars);
                List<byte[]> parts = Frames.row(in);
                pool.execute(() -> answer(number, () -> perform(worker, parts)));
            } else {
                int groups = in.readInt();
                ExecutorTask mapper = new ExecutorTask(in.readUTF(), jars);
                ExecutorTask worker = new ExecutorTask(in.readUTF(), jars);
                byte[] request = Frames.bytes(in);
                List<byte[]> parts = Frames.row(in);
                pool.execute(() -> answer(number, () -> regroup(groups, mapper, worker, request, parts)));
            }
        }
    }

    /** Runs one task for each part. Spark assigns it to a free core, and retries it if the executor is lost. */
    private List<byte[]> perform(ExecutorTask worker, List<byte[]> parts) {
        return spark.parallelize(parts, Math.max(1, parts.size()))
                .map(worker::perform)
                .collect();
    }

    private List<byte[]> regroup(
            int groups, ExecutorTask mapper, ExecutorTask worker, byte[] request, List<byte[]> parts) {
        return spark.parallelize(parts, parts.size())
                .flatMapToPair(mapper::map)
                .partitionBy(new HashPartitioner(groups)) // a small number is its own hash
                .values()
                .mapPartitions(pieces -> worker.reduce(request, pieces))
                .collect();
    }

    private void answer(int number, Callable<List<byte[]>> work) {
        try {
            answer(Frames.ANSWER, number, work.call());
        } catch (Exception | Error e) { // Scala throws its checked SparkException without declaring it
            answer(Frames.FAILURE, number, List.of(reason(e).getBytes(Frames.TEXT)));
        }
    }

    /** Returns only the first line of the cause, because Spark puts the whole stack trace into its message. */
    private static String reason(Throwable e) {
        String message = String.valueOf(e.getCause() == null ? e.getMessage() : e.getCause());
        return message.lines().findFirst().orElse(message);
    }

    private void answer(int frame, int number, List<byte[]> answer) {
        synchronized (out) {
            try {
                out.write(frame);
                out.writeInt(number);
                out.writeInt(spark.defaultParallelism());
                Frames.write(answer, out);
                out.flush();
            } catch (IOException e) {
                throw new IllegalStateException("nobody listens any more", e);
            }
        }
    }
}
