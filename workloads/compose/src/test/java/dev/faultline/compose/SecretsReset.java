package dev.faultline.compose;

import dev.faultline.harness.secret.Secrets;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps a password such as "example" in one class's file from being masked in the messages that another class expects. */
public final class SecretsReset implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Secrets.forgetAll();
    }
}
