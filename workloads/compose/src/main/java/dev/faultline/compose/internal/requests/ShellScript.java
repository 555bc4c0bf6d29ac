package dev.faultline.compose.internal.requests;

import dev.faultline.clients.internal.http.TrialExchange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads curl commands with the quoting of a POSIX shell, or of cmd.exe as browsers write it. It executes nothing.
 * Besides commands it knows comments, assignments, variables, here-documents and {@code $(curl ... | jq ...)}.
 */
final class ShellScript {
    private static final String GAP = "[ \\t\u00a0]+|[\\\\^`][ \\t]*\\n|#.*|```.*|\\$ ";
    private static final String SUBSTITUTION = "$(...) must have the form $(curl ... | jq -r .field)";

    private final String text;
    private final Path file;
    private final SecretVariables environment;
    private final Captures captures;
    private final Map<String, String> variables = new HashMap<>();
    private final List<RecordedRequest> requests = new ArrayList<>();
    private MatchResult taken = Pattern.compile("").matcher("");
    private String assigned = "captured";
    private int at;
    private int start;

    ShellScript(String text, Path file, SecretVariables environment, Captures captures) {
        this.text = text.replaceAll("\r\n?", "\n");
        this.file = file;
        this.environment = environment;
        this.captures = captures;
    }

    /** @throws IllegalArgumentException with one line that names the place */
    List<RecordedRequest> read() {
        try {
            while (at < text.length()) {
                start = at;
                if (take(GAP + "|[\\n;&]|export |(?:echo|printf|sleep|set) (?!.*curl ).*")) {
                    continue;
                }
                if (take("([A-Za-z_]\\w*)=")) {
                    assigned = taken.group(1);
                    String value = word();
                    variables.put(assigned, value);
                    environment.assigned(assigned, value);
                } else {
                    request(pipeline().get(0));
                }
            }
        } catch (IllegalArgumentException | StackOverflowError e) {
            throw new IllegalArgumentException(
                    file + ", " + place() + ": " + Objects.toString(e.getMessage(), SUBSTITUTION), e);
        }
        return requests;
    }

    private String place() {
        return "line " + (text.substring(0, start) + " ").lines().count();
    }

    private int request(List<String> words) {
        if (words.isEmpty() || !words.get(0).matches("(.*/)?curl(\\.exe)?")) {
            throw new IllegalArgumentException(
                    "must be a curl command, NAME=VALUE or a # comment; a continued line needs \\ before it");
        }
        requests.add(new CurlCommand(file).read(words, requests.size(), place()));
        return requests.size() - 1;
    }

    private boolean take(String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text).region(at, text.length());
        boolean found = matcher.lookingAt();
        if (found) {
            taken = matcher;
            at = matcher.end();
        }
        return found;
    }

    /** The words of each command, without redirections of the output. */
    private List<List<String>> pipeline() {
        List<List<String>> commands = new ArrayList<>(List.of(new ArrayList<>()));
        MatchResult document = null;
        while (!take("(?=[\\n;&)]|\\z)")) {
            if (take("\\|\\s*")) {
                commands.add(new ArrayList<>());
            } else if (take("<<-? *(['\"]?)(\\w+)\\1")) {
                document = taken;
            } else if (!take(GAP + "|\\d?>>? *&?[^\\s;|)]+")) {
                commands.get(commands.size() - 1).add(word());
            }
        }
        if (document != null) {
            String end = "\\n[ \\t]*" + document.group(2) + "(?= *(\\n|\\z))";
            String body = !document.group(1).isEmpty() && take("(?s)(.*?)" + end)
                    ? taken.group(1)
                    : expanded(end, "", "the here-document");
            commands.get(0).replaceAll(word -> word.matches("(-d)?@-") ? word.replace("@-", body) : word);
        }
        return commands;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (!take("(?=[ \\t\\n\u00a0;|)]|&[&\\s]|\\z)")) {
            if (take("'([^']*)'") || take("\\\\(?:\\n|(.))")) {
                word.append(Objects.toString(taken.group(1), ""));
            } else if (take("\\$'((?:[^'\\\\]++|\\\\.)*+)'")) {
                word.append(ansiC(taken.group(1)));
            } else if (take("(?s)\\^\"((?:\\^?\\\\\\^?.|\\^[^\"]|[^^])*+)\\^\"")) {
                // cmd.exe removes the carets, and then the C runtime removes the backslashes.
                word.append(taken.group(1).replaceAll("(?s)\\^\\n?(.)", "$1").replaceAll("\\\\([\\\\\"$`])", "$1"));
            } else if (take("\"")) {
                // Postman also escapes an exclamation mark, where bash would keep the backslash.
                word.append(expanded("\"", "\"!", "the quote \""));
            } else if (take("['‘’“”]")) {
                throw new IllegalArgumentException(
                        "the quote " + taken.group() + " must be a plain ' or \", and be closed");
            } else {
                word.append(expansionOrCharacter());
            }
        }
        return word.toString();
    }

    /** The text up to a pattern, with its variables replaced. A backslash escapes the shell's characters and the given ones. */
    private String expanded(String end, String escaped, String subject) {
        StringBuilder word = new StringBuilder();
        while (!take(end)) {
            if (at == text.length()) {
                throw new IllegalArgumentException(subject + " is not closed");
            }
            boolean escape = take("\\\\(?:\\n|([\\\\$`" + escaped + "]))");
            word.append(escape ? Objects.toString(taken.group(1), "") : expansionOrCharacter());
        }
        return word.toString();
    }

    /** Firefox writes a character below 256 as one hexadecimal escape, so that is no byte here. */
    private static String ansiC(String quoted) {
        return Pattern.compile("\\\\(?:(x\\p{XDigit}{2}|u\\p{XDigit}{4})|[0-7]{1,3}|[nrtbf'\"\\\\])")
                .matcher(quoted)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) == null
                                ? escape.group().translateEscapes()
                                : Character.toString(
                                        Integer.parseInt(escape.group(1).substring(1), 16))));
    }

    private String expansionOrCharacter() {
        if (take("\\$\\(uuidgen\\)")) {
            return Captures.ID;
        } else if (take("\\$\\(\\s*")) {
            return substitution();
        } else if (take("\\$([A-Za-z_]\\w*)") || take("\\$\\{(\\w+)}")) {
            String name = taken.group(1);
            return variable(name)
                    .orElseThrow(() -> new IllegalArgumentException("$" + name + " is not set; export it, or add "
                            + name + "=$(curl ... | jq -r .field) above"));
        } else if (take("\\$\\{(\\w+):?-([^}$]*)}")) {
            return variable(taken.group(1)).orElse(taken.group(2));
        } else if (take("`|\\$\\{")) {
            throw new IllegalArgumentException(
                    taken.group() + " needs a shell; use $NAME or $(curl ... | jq -r .field)");
        }
        return String.valueOf(text.charAt(at++));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).or(() -> Optional.ofNullable(environment.lookUp(name)));
    }

    private String substitution() {
        List<List<String>> commands = pipeline();
        String first = String.join(" ", commands.get(0));
        List<String> jq = commands.size() == 1
                ? List.of("jq", ".")
                : commands.get(1).stream()
                        .filter(word -> !word.matches("-[rcejM]+|--raw-output"))
                        .toList();
        Optional<Integer> echoed = captures.usedBy(first).values().stream()
                .filter(source -> first.startsWith("echo ") && source.place().equals("$"))
                .map(Captures.Source::request)
                .findFirst();
        boolean plain = commands.size() <= 2 && jq.size() == 2 && jq.get(0).equals("jq");
        if (!take("\\s*\\)") || !plain || (echoed.isEmpty() && !first.contains("curl"))) {
            throw new IllegalArgumentException(SUBSTITUTION);
        }
        String filter = jq.get(1);
        String place =
                filter.matches("(\\.\\w+)+") ? filter.replace('.', '/') : filter.equals(".") ? "$" : "jq: " + filter;
        TrialExchange.requirePlace(place);
        return captures.add(echoed.orElseGet(() -> request(commands.get(0))), assigned, place);
    }
}
