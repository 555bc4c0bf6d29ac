package dev.faultline.cli.internal.options;

import dev.faultline.harness.run.internal.verdict.analysis.TerminalSanitizer;
import java.io.Console;

/** Asks the user on the terminal whether something that came with a stored run may happen. */
final class ConsentPrompt {
    private ConsentPrompt() {}

    /**
     * Returns only if the user answers yes.
     *
     * @param subject the argument or file that the question is about
     * @param reason why consent is needed
     * @param request what would be run or allowed; its control characters are escaped, so that it cannot hide a part of itself
     * @throws IllegalArgumentException in one line if the user declines, or if there is no terminal
     */
    static void require(String subject, String reason, String request) {
        String problem = TerminalSanitizer.line(subject) + ": " + reason;
        String shown = TerminalSanitizer.line(request);
        Console terminal = System.console();
        if (terminal == null || !isTerminal(terminal)) {
            throw new IllegalArgumentException(problem + "; read it, and add --trust to allow it: " + shown);
        }
        String answer = terminal.readLine("%s:%n  %s%nAllow it? [y/N] ", problem, shown);
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw new IllegalArgumentException("nothing was run, because you did not allow it");
        }
    }

    /** From Java 22 on, a process may have a console although its streams are redirected. */
    private static boolean isTerminal(Console console) {
        try {
            return Runtime.version().feature() < 22
                    || (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Java 22 has Console.isTerminal", e);
        }
    }
}
