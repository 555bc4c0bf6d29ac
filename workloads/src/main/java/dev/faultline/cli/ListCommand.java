package dev.faultline.cli;

import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.table.Table;
import dev.faultline.table.TableText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code faultline list}: what there is to choose from, one line each. */
@Command(
        name = "list",
        description =
                "Lists the systems, workloads, faults and models of checkers that there are, and the verdicts that are known.",
        mixinStandardHelpOptions = true)
final class ListCommand implements Callable<Integer> {
    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @CommandLine.Option(
            names = "--found",
            description =
                    "Prints the page \"What was found\" instead: every known verdict with its command, in Markdown.")
    boolean found;

    @Override
    public Integer call() {
        if (found) {
            System.out.writeBytes(TableText.page(Table.rows()).getBytes(StandardCharsets.UTF_8));
            System.out.flush();
            return ExitCode.VALID;
        }
        Map<String, SystemUnderTest> systems = classPath.systems();
        System.out.println("systems");
        systems.forEach((name, system) -> {
            line(name, "faults: " + String.join(" ", Faults.namesOn(system)));
            options(system.options());
        });
        System.out.println("workloads");
        classPath.workloads().forEach((name, workload) -> {
            List<String> on = systems.values().stream()
                    .filter(workload::canBeTriedOn)
                    .map(system -> system.name())
                    .toList();
            line(name, calls(workload.functions()) + "runs on " + String.join(", ", on));
            options(workload.options());
        });
        System.out.println("faults");
        for (FaultKind kind : Faults.ALL) {
            line(kind.name(), kind.about());
        }
        System.out.println("models");
        ModelWords.names().forEach(name -> line(name, "check --model " + name));
        System.out.println("verdicts");
        Table.rows().forEach(row -> line(row.system(), TableText.line(row)));
        return ExitCode.VALID;
    }

    private static String calls(Set<String> functions) {
        return functions.isEmpty()
                ? ""
                : "calls " + functions.stream().sorted().collect(Collectors.joining(", ")) + "; ";
    }

    private static void options(List<Option> options) {
        for (Option option : options) {
            System.out.println("               --option " + option.name() + "=" + option.range()
                    + (option.allowed().isEmpty() ? " (" + option.preset() + ")" : "") + "  "
                    + option.meaning());
        }
    }

    private static void line(String name, String about) {
        System.out.printf("  %-14s %s%n", name, about);
    }
}
