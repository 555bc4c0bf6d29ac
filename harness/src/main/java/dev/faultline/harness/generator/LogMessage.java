package dev.faultline.harness.generator;

/** Writes a line to the run's log and emits no operation. */
record LogMessage(String text) implements Generator {

    @Override
    public Next next(Context context) {
        context.logOnce(text);
        return Next.DONE;
    }
}
