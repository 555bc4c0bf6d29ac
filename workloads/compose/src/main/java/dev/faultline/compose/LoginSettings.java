package dev.faultline.compose;

import dev.faultline.checkers.input.SettingException;
import dev.faultline.clients.Login;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.yaml.LocatedException;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.tls.ClientTls;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the settings {@code user}, {@code password}, {@code token} and {@code tls}. */
final class LoginSettings {
    private LoginSettings() {}

    /** The credentials, without TLS. */
    static Login of(Setting section, SecretFinder secrets) {
        Optional<String> user = section.get("user", Setting::text);
        Optional<String> password = section.get("password", secrets::password);
        Optional<String> token = section.get("token", secrets::password);
        return checked(section.get("token").orElse(section), () -> new Login(user, password, token, Optional.empty()));
    }

    static Optional<ClientTls> tls(Setting section, Optional<CertificateSettings> certificates) {
        return section.get("tls", tls -> tls.isText() ? issued(section, tls, certificates) : fromFiles(tls));
    }

    /** Servers that log a client in by its certificate take the common name as the user. */
    private static ClientTls issued(Setting section, Setting tls, Optional<CertificateSettings> certificates) {
        if (!tls.text().equals("issued")) {
            throw tls.wrong("must be issued, or a mapping such as {ca-file: ca.pem}, not \"" + tls.text() + "\"");
        }
        boolean hasPassword = section.get("password").isPresent();
        return certificates
                .orElseThrow(() -> tls.wrong("issued needs " + ComposeFile.SECTION + "." + CertificateSettings.KEY
                        + ", which says where the services get their files"))
                .authority()
                .client(section.get("user", Setting::text)
                        .filter(user -> !hasPassword)
                        .orElse(""));
    }

    private static ClientTls fromFiles(Setting tls) {
        tls.allow(List.of("ca-file", "cert-file", "key-file", "name", "secret", "ca-secret"));
        tls.refuse(List.of("secret", "ca-secret"), "only Kubernetes has Secrets; use ca-file and cert-file");
        ClientTls trusting = tls.get("ca-file", file -> checked(file, () -> ClientTls.trusting(file.path())))
                .orElseGet(ClientTls::trustingDefaults);
        if (tls.get("key-file").isPresent()) {
            tls.need("cert-file");
        }
        ClientTls presenting = tls.get(
                        "cert-file",
                        file -> checked(
                                file,
                                () -> trusting.presenting(
                                        file.path(),
                                        tls.get("key-file").orElse(file).path())))
                .orElse(trusting);
        return tls.get("name", name -> checked(name, () -> presenting.expecting(name.text())))
                .orElse(presenting);
    }

    /** Adds the file and the line to an error message that lacks them. */
    private static <T> T checked(Setting setting, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw e instanceof LocatedException ? e : setting.wrong(SettingException.problemOf("token", e));
        }
    }
}
