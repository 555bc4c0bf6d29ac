package dev.faultline.harness.cluster.ssh;

import java.util.List;

/** What messages call a command. They show neither its script nor its arguments, which are long and may hold secrets. */
final class CommandLabel {
    private CommandLabel() {}

    /** The name that a script was given as its {@code $0}, or else the program with its subcommand. */
    static String of(List<String> command) {
        List<String> words = command.stream()
                .dropWhile(word -> word.equals("env") || word.matches("(?s)\\w+=.*"))
                .toList();
        if (words.isEmpty()) {
            return "env";
        }
        String program = words.get(0).substring(words.get(0).lastIndexOf('/') + 1);
        String second = words.size() > 1 ? words.get(1) : "";
        if (program.matches("(ba)?sh") && second.equals("-c")) {
            return words.size() > 3 && words.get(3).contains(" ") ? words.get(3) : "a shell script";
        }
        return second.matches("[a-z][a-z-]*") ? program + " " + second : program;
    }
}
