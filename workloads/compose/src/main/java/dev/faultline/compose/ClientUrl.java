package dev.faultline.compose;

import dev.faultline.clients.Login;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.init.UnresolvedProbePath;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.secret.Secret;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The setting {@code client} with the login taken out of it.
 *
 * <p>In {@code password=${PW}} the variable may hold the password itself or its percent-encoding, and the URL does not show which, nor where
 * a password with an ampersand ends. The rest of the file does: it has the variable's value, and usually the password that the server gets.
 *
 * @param client a URL or a list of words
 */
record ClientUrl(@Nullable Object client, Login login) {
    private static final Pattern BEFORE_PASSWORD = Pattern.compile("(?i)^redis://[^:@]*(:)|^jdbc:.*?([?&;])password=");
    private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");

    static ClientUrl of(Setting section, SecretFinder secrets) {
        Object client = DeclaredChecks.replaceClient(section)
                ? null
                : UnresolvedProbePath.filled(section.need("client").plain(), section.need("client"));
        Login given = LoginSettings.of(section, secrets);
        Matcher before = BEFORE_PASSWORD.matcher(client instanceof String text ? text : "");
        if (given.password().isPresent() || !before.find()) {
            return new ClientUrl(client, given);
        }
        String url = String.valueOf(client);
        boolean redis = before.group(1) != null;
        int separator = before.start(redis ? 1 : 2);
        String rest = url.substring(before.end());
        String following = url.charAt(separator) == ';' ? ";" : "&";
        Optional<String> written = secrets.candidates()
                .filter(value -> redis
                        ? rest.startsWith(value) && rest.lastIndexOf('@') == value.length()
                        : rest.equals(value) || rest.startsWith(value + following))
                .max(Comparator.comparingInt(String::length));
        Optional<String> password = written.flatMap(value -> intended(value, secrets));
        if (password.isEmpty()) {
            return new ClientUrl(client, given);
        }
        String after = rest.substring(written.orElseThrow().length());
        String without = redis || after.isEmpty()
                ? url.substring(0, separator) + after
                : url.substring(0, separator + 1) + after.substring(1);
        return new ClientUrl(without, new Login(given.user(), password, given.token(), given.tls()));
    }

    /**
     * Returns the password that this value in a URL stands for. Returns empty, which leaves the URL unchanged, if the
     * value looks percent-encoded and no service gets it in either form.
     */
    private static Optional<String> intended(String value, SecretFinder secrets) {
        Optional<String> decoded = Secret.decoded(value);
        boolean looksEncoded = decoded.isPresent() && ESCAPE.matcher(value).find() && !value.matches("(?s).*[&\\s].*");
        return decoded.filter(secrets::isGivenToService)
                .or(() -> secrets.isGivenToService(value) || !looksEncoded ? Optional.of(value) : Optional.empty());
    }
}
