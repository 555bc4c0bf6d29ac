package dev.faultline.harness.run.internal.crashimages;

import dev.faultline.harness.time.Dice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A few random file calls, their recording, and by brute force the subsets of them that a power failure can keep. */
final class NaiveDisk {
    final List<String> lines = new ArrayList<>(List.of("0 status 1 16877 0 0", "0 begin"));
    final List<Step> steps = new ArrayList<>();
    final List<Moment> moments = new ArrayList<>(List.of(new Moment(0, 0)));
    private final StringBuilder bytes = new StringBuilder();
    private final Map<String, Integer> names = new TreeMap<>();
    private final boolean strict;
    private int durable;

    /** A write has bytes, a resizing has none, and a change of names concerns inode 1. */
    record Step(int inode, int at, String bytes, boolean allocates, Map<String, Integer> names) {}

    /** The instant before a sync. Subsets of the steps are bit masks. */
    record Moment(int steps, int durable) {}

    NaiveDisk(Dice dice, boolean strict) {
        this.strict = strict;
        while (steps.size() < 8) {
            String name = dice.oneOf(List.of("a", "b"));
            String other = name.equals("a") ? "b" : "a";
            int inode = names.getOrDefault(name, steps.size() + 2);
            int at = dice.oneOf(List.of(0, 300, 600, 4096, 4396));
            switch (names.containsKey(name) ? dice.below(11) : -1) {
                case -1 -> {
                    lines.add("0 status " + inode + " 33188 0 0");
                    name("create 1 " + inode + " " + name, Map.of(name, inode));
                }
                case 0 -> name("delete 1 0 " + name, Map.of(name, 0));
                case 1 -> name("rename 1 " + inode + " " + other + " 1 0 " + name, Map.of(name, 0, other, inode));
                case 2 -> {
                    lines.add("0 resize " + inode + " " + at);
                    steps.add(new Step(inode, at, "", false, Map.of()));
                }
                case 3, 4 -> sync(inode);
                case 5 -> sync(1);
                default -> write(name, inode, at, dice.oneOf(List.of(8, 300, 1100)));
            }
        }
        moments.add(new Moment(steps.size(), durable));
        lines.add("0 end complete");
    }

    private void name(String line, Map<String, Integer> assigned) {
        lines.add("0 " + line);
        steps.add(new Step(1, 0, "", false, assigned));
        names.putAll(assigned);
        names.values().removeIf(inode -> inode == 0);
    }

    private void write(String name, int inode, int at, int length) {
        int page = at / 4096 * 4096;
        boolean hole = true;
        for (Step step : steps) {
            if (step.inode == inode) {
                hole = step.bytes.isEmpty() ? hole || step.at <= page : hole && step.at / 4096 != at / 4096;
            }
        }
        boolean appends = at + length > files(-1, -1, 0).getOrDefault(name, "").length();
        lines.add("0 write " + inode + " " + at + " " + (at + length) + " " + bytes.length());
        String written = Integer.toString(steps.size()).repeat(length);
        bytes.append(written);
        steps.add(new Step(inode, at, written, hole || appends, Map.of()));
    }

    private void sync(int inode) {
        moments.add(new Moment(steps.size(), durable));
        boolean commit = inode == 1 && !strict;
        Collections.addAll(lines, "0 sync x", commit ? "0 commit" : "0 durable " + inode + " 0 8192");
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (commit ? steps.get(i).bytes.isEmpty() : steps.get(i).inode == inode) {
                durable |= 1 << i;
            }
            durable |= (durable >> i & 1) * required(i);
        }
    }

    /** The disk's model: the earlier steps that must survive with this one. */
    private int required(int index) {
        Step later = steps.get(index);
        int mask = 0;
        for (int i = 0; i < index; i++) {
            Step earlier = steps.get(i);
            boolean required = earlier.bytes.isEmpty()
                    ? earlier.inode == later.inode || (!strict && (later.bytes.isEmpty() || later.allocates))
                    : !later.bytes.isEmpty() && earlier.inode == later.inode && earlier.at / 4096 == later.at / 4096;
            mask |= required ? 1 << i : 0;
        }
        return mask;
    }

    List<Integer> allowed(int sync) {
        Moment moment = moments.get(sync);
        int[] required = IntStream.range(0, moment.steps).map(this::required).toArray();
        return IntStream.range(0, 1 << moment.steps)
                .filter(kept -> (moment.durable & ~kept) == 0)
                .filter(kept -> IntStream.range(0, moment.steps)
                        .allMatch(i -> (kept >> i & 1) == 0 || (required[i] & ~kept) == 0))
                .boxed()
                .toList();
    }

    /** Replays the kept steps in their order. */
    Map<String, String> files(int kept, int torn, int tornAt) {
        Map<Integer, StringBuilder> contents = new HashMap<>();
        Map<String, Integer> directory = new TreeMap<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            StringBuilder content = contents.computeIfAbsent(step.inode, any -> new StringBuilder());
            if (i == torn || (kept >> i & 1) == 1) {
                String stored = i == torn ? step.bytes.substring(0, tornAt - step.at) : step.bytes;
                int end = step.at + (stored.isEmpty() ? step.bytes : stored).length();
                content.setLength(step.bytes.isEmpty() ? end : Math.max(end, content.length()));
                content.replace(step.at, step.at + stored.length(), stored);
                directory.putAll(step.names);
            }
        }
        directory.values().removeIf(inode -> inode == 0);
        return directory.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, name -> Objects.toString(contents.get(name.getValue()), "")));
    }

    /** Does what {@code faultline-disk images} does. */
    Map<String, String> build(String commands) {
        Map<String, String> files = new HashMap<>();
        StringBuilder content = new StringBuilder();
        String name = "";
        for (String line : commands.lines().skip(2).toList()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("entry")) {
                name = words[1].substring("./".length());
                content = new StringBuilder("\0".repeat(Integer.parseInt(words[2])));
            } else {
                int[] copy =
                        Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray();
                content.replace(copy[0], copy[0] + copy[2], bytes.substring(copy[1], copy[1] + copy[2]));
            }
            files.put(name, content.toString());
        }
        return files;
    }
}
