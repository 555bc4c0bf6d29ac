package dev.faultline.compose;

import dev.faultline.checkers.input.SettingException;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.catalogue.OptInKinds;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.system.Action.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads the setting {@code actions}: the user's own faults and maintenance actions. Reading runs no command. */
record DeclaredActions(boolean hasLeader, Path directory) {
    private static final List<String> KEYS = List.of(
            "type", "about", "run", "heal", "proof", "stops-node", "expected-logs", "target", "hold", "timeout");

    /**
     * The actions of the {@code x-faultline} section.
     *
     * @param hasLeader whether the section says how to find a leader
     * @param directory the working directory of commands on this machine
     */
    static List<Action> of(Setting section, boolean hasLeader, Path directory) {
        DeclaredActions reader = new DeclaredActions(hasLeader, directory);
        return section.get("actions").map(Setting::entries).orElse(List.of()).stream()
                .map(reader::action)
                .toList();
    }

    private Action action(Setting entry) {
        entry.allow(KEYS);
        if (Faults.find(entry.name())
                .filter(kind -> !OptInKinds.KINDS.contains(kind))
                .isPresent()) {
            throw entry.wrong("is the name of a kind of fault; choose another name");
        }
        boolean maintenance = entry.need("type").oneOf("maintenance", "fault").equals("maintenance");
        Step run = step(entry.need("run"));
        Action action = checked(
                entry, () -> maintenance ? Action.maintenance(entry.name(), run) : Action.fault(entry.name(), run));
        action = entry.get("about", Setting::text).map(action::about).orElse(action);
        action = entry.get("heal", this::step).map(action::heal).orElse(action);
        action = entry.get("proof", this::step).map(action::proof).orElse(action);
        action = entry.get("hold", timed(action::hold)).orElse(action);
        action = entry.get("timeout", timed(action::timeout)).orElse(action);
        for (Setting regex : entry.get("expected-logs", Setting::each).orElse(List.of())) {
            action = expecting(action, regex);
        }
        action = entry.get("stops-node", Setting::yes).orElse(false) ? action.stoppingNode() : action;
        return entry.get("target", this::isLeader).orElse(false) ? action.onLeader() : action;
    }

    private static Action expecting(Action action, Setting regex) {
        String text = regex.text();
        return checked(regex, () -> action.expectsLog(text));
    }

    private boolean isLeader(Setting target) {
        boolean leader = target.oneOf("any", "leader").equals("leader");
        if (leader && !hasLeader) {
            throw target.wrong("leader needs " + ComposeFile.SECTION + ".leader, which says how to find the leader");
        }
        return leader;
    }

    private Step step(Setting step) {
        return step(step, directory);
    }

    static Step step(Setting step, Path directory) {
        return stepWithPlaceholders(step, directory).apply(UnaryOperator.identity());
    }

    /** A step whose arguments are first changed by a function, which fills in further placeholders. */
    static Function<UnaryOperator<String>, Step> stepWithPlaceholders(Setting step, Path directory) {
        boolean local = step.hasEntries();
        if (local) {
            step.allow(List.of("local"));
        }
        List<String> written = List.of(command(local ? step.need("local") : step));
        return fill -> {
            String[] arguments = written.stream().map(fill).toArray(String[]::new);
            return local ? Step.local(directory, arguments) : Step.inNode(arguments);
        };
    }

    static String[] command(Setting command) {
        List<String> arguments = command.isText() ? List.of("/bin/sh", "-c", command.text()) : command.texts();
        if (arguments.isEmpty() || (command.isText() && command.text().isBlank())) {
            throw command.wrong("must be a command, but is empty");
        }
        return arguments.toArray(String[]::new);
    }

    private static Function<Setting, Action> timed(Function<Duration, Action> change) {
        return setting -> {
            Duration time = setting.durationOrSeconds();
            return checked(setting, () -> change.apply(time));
        };
    }

    /** Adds the file and the line to an error message from {@link Action}. */
    private static Action checked(Setting setting, Supplier<Action> action) {
        try {
            return action.get();
        } catch (IllegalArgumentException e) {
            throw setting.wrong(e instanceof SettingException wrong ? wrong.problem() : String.valueOf(e.getMessage()));
        }
    }
}
