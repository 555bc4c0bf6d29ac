package dev.faultline.harness.metrics.sampling;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The sampling script for a node. It prints the relevant files about once a second, and exits after a few iterations.
 * It needs no helper except the probe's clock, writes no files, and leaves nothing behind if the connection is lost.
 */
final class SampleScript {
    /** Creating this file stops the loop at its next iteration. */
    static final String OVER = "/run/faultline-sampled";

    private static final String CLOCK = "@ ";
    private static final String GROUP = "$group/";
    /** Covers cgroup v2, then v1 with separate or co-mounted controllers. Missing files are skipped. */
    private static final List<String> FILES = List.of(
            "/proc/loadavg",
            "/proc/net/dev",
            GROUP + "cpu.stat",
            GROUP + "memory.current",
            GROUP + "io.stat",
            GROUP + "cpuacct/cpuacct.usage_user",
            GROUP + "cpuacct/cpuacct.usage_sys",
            GROUP + "cpuacct/cpuacct.stat",
            GROUP + "memory/memory.usage_in_bytes",
            GROUP + "blkio/blkio.throttle.io_service_bytes_recursive");

    private SampleScript() {}

    /** Each command has its own timeout, so a hung file system affects only its own metrics. */
    static String of(int samples, long process) {
        String files = String.join(" ", FILES) + " $main/status $main/io";
        return """
            export LC_ALL=C
            i=0
            while group=$(faultline-guest group 2>/dev/null || echo /sys/fs/cgroup)
                  data=$(faultline-guest data 2>/dev/null || echo /var/lib/faultline)
                  main=$(faultline-inside main 2>/dev/null || echo /proc/%d)
                  [ $i -lt %d ] && [ ! -e %s ]; do
              printf '%s'; faultline-probe now || exit
              timeout 2 head -v -n 64 -- %s 2>/dev/null
              printf '\\n==> du <==\\n'; timeout 1 du -sk -- "$data" 2>/dev/null
              printf '\\n==> df <==\\n'; timeout 1 stat -f -c '%%a %%S' "$data" 2>/dev/null
              i=$((i + 1))
              sleep 1
            done
            """.formatted(process, samples, OVER, CLOCK, files);
    }

    /** Parses the script's output. A truncated reading keeps the values that arrived. */
    static List<ResourceSample> parse(String printed, long process) {
        List<ResourceSample> readings = new ArrayList<>();
        Map<String, String> files = new LinkedHashMap<>();
        StringBuilder content = new StringBuilder();
        String file = "";
        long nanos = -1;
        for (String line : (printed + "\n" + CLOCK + "end").lines().toList()) {
            boolean clock = line.startsWith(CLOCK);
            if (clock || (line.startsWith("==> ") && line.endsWith(" <=="))) {
                files.put(file, content.toString());
                content.setLength(0);
                file = clock ? "" : line.substring(4, line.length() - 4);
            } else {
                content.append(line).append('\n');
            }
            if (clock) {
                if (nanos >= 0) {
                    readings.add(ResourceSample.of(nanos, process, files));
                }
                nanos = nanos(line);
                files.clear();
            }
        }
        return readings;
    }

    private static long nanos(String line) {
        String word = line.substring(CLOCK.length()).split("\t")[0];
        return word.matches("\\d{1,18}") ? Long.parseLong(word) : -1;
    }
}
