package dev.faultline.harness.report.violation;

import dev.faultline.checkers.explain.internal.LaneBuilder;
import dev.faultline.checkers.explain.internal.Mark;
import dev.faultline.checkers.explain.internal.Mark.Look;
import dev.faultline.checkers.explain.internal.Picture;
import dev.faultline.checkers.explain.internal.Picture.Fold;
import dev.faultline.checkers.explain.internal.Picture.Line;
import dev.faultline.checkers.explain.internal.Pictures;
import dev.faultline.checkers.explain.internal.Scene;
import dev.faultline.harness.report.parts.Prose;
import dev.faultline.harness.store.internal.crashimages.CrashImagesRecord.Call;
import dev.faultline.harness.store.internal.crashimages.CrashImagesRecord.Failure;
import dev.faultline.harness.store.internal.crashimages.CrashImagesRecord.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the last file calls before the power failure of a crash image, with a row for each file. */
final class CrashImagePicture {
    private static final int DRAWN_MAX = 7;

    private CrashImagePicture() {}

    static Picture of(Failure failure) {
        LaneBuilder lanes = new LaneBuilder(new Scene(List.of(), List.of(), List.of(), true));
        long end = 0;
        for (Call call : drawn(failure.calls())) {
            // The pages of one write have the same time, but each needs its own place.
            long from = Math.max(call.nanos(), end + 1);
            end = from + 1;
            String label = call.text().replace(" of " + call.file(), "");
            Mark mark = new Mark(look(call), call.file(), from, end, label);
            if (call.state() == State.SYNCED) {
                lanes.add(mark);
            } else {
                lanes.step(fate(call), Prose.sentence(call.text()), mark);
            }
        }
        long at = Math.max(end + 1, failure.nanos());
        lanes.step(
                "The power failed",
                Prose.sentence(failure.summary()),
                new Mark(Look.WRONG, "server", at, at + 1, "power failure"));
        List<Line> output = new ArrayList<>(List.of(new Line("cause", failure.diagnosis(), true, -1)));
        Optional.ofNullable(failure.command())
                .ifPresent(command -> output.add(new Line("start the server on this image", command, false, -1)));
        List<Line> calls = failure.calls().stream()
                .map(call -> new Line(fate(call), call.text(), look(call) == Look.WRONG, -1))
                .toList();
        return new Picture(
                "crash image",
                Pictures.headline(failure.summary()),
                List.of(lanes.inOrder("The last file calls")),
                lanes.steps(),
                output,
                List.of(new Fold("The file calls as a list", calls), Fold.of("The server’s output", failure.log())));
    }

    /** The first damaged change, and the latest calls. */
    private static List<Call> drawn(List<Call> calls) {
        int first = Math.max(0, calls.size() - DRAWN_MAX);
        return Stream.concat(
                        calls.stream()
                                .limit(first)
                                .filter(call -> look(call) == Look.WRONG)
                                .limit(1),
                        calls.stream().skip(first))
                .toList();
    }

    private static Look look(Call call) {
        return switch (call.state()) {
            case SYNCED, KEPT -> Look.BAR;
            case TORN, DROPPED -> call.call().equals("sync") ? Look.OPEN : Look.WRONG;
        };
    }

    private static String fate(Call call) {
        return switch (call.state()) {
            case SYNCED -> "Synced";
            case KEPT -> "Kept without a sync";
            case TORN -> "Torn";
            case DROPPED -> look(call) == Look.OPEN ? "Interrupted" : "Dropped";
        };
    }
}
