package dev.faultline.harness.cluster.proxy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Faultline's chains for partitions and packet loss, parsed from {@code iptables-save -c -t mangle}.
 *
 * @param drops the active rules of blocked links, each with the number of packets that it has dropped
 * @param losses the rules for packet loss, one per sending peer
 * @param strange the rules in these chains that Faultline did not create
 */
record ParsedIptablesChains(
        Map<IptablesRestoreScript.Drop, Long> drops, List<IptablesRestoreScript.Loss> losses, List<String> strange) {
    private static final Pattern RULE = Pattern.compile("\\[(\\d+):\\d+] -A (" + IptablesRestoreScript.OUT + "|"
            + IptablesRestoreScript.IN + "|" + IptablesRestoreScript.LOSS + ") (.*)");
    private static final Pattern DROP =
            Pattern.compile("-([ds]) (\\S+?)(?:/32|/128)? ((?:-p tcp -m tcp --[ds]port \\d+ )?)-j DROP");

    private static final Pattern LOSS =
            Pattern.compile("-s (\\S+?)(?:/32|/128)? -m statistic --mode random --probability ([0-9.]+) -j DROP");

    static ParsedIptablesChains parse(String saved) {
        Map<IptablesRestoreScript.Drop, Long> drops = new LinkedHashMap<>();
        List<IptablesRestoreScript.Loss> losses = new ArrayList<>();
        List<String> foreign = new ArrayList<>();
        for (String line : saved.lines().toList()) {
            Matcher rule = RULE.matcher(line);
            if (!rule.matches()) {
                continue;
            }
            Matcher loss = LOSS.matcher(rule.group(3));
            if (rule.group(2).equals(IptablesRestoreScript.LOSS) && loss.matches()) {
                losses.add(new IptablesRestoreScript.Loss(loss.group(1), Double.parseDouble(loss.group(2))));
                continue;
            }
            Matcher drop = DROP.matcher(rule.group(3));
            boolean outgoing = rule.group(2).equals(IptablesRestoreScript.OUT);
            boolean cuts = !rule.group(2).equals(IptablesRestoreScript.LOSS);
            if (cuts && drop.matches() && drop.group(1).equals(outgoing ? "d" : "s")) {
                drops.merge(
                        new IptablesRestoreScript.Drop(outgoing, drop.group(2), drop.group(3)),
                        Long.parseLong(rule.group(1)),
                        Long::sum);
            } else {
                foreign.add(line);
            }
        }
        return new ParsedIptablesChains(drops, losses, foreign);
    }
}
