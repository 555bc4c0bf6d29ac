package dev.faultline.checkers.internal.watch;

/** Stands in a watch for all keys that are strings and begin with this text. */
record Prefix(String text) {
    boolean matches(Object key) {
        return key instanceof String name && name.startsWith(text);
    }
}
