package dev.faultline.harness.verdict;

import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.Claim;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.DurableCall;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.DeploymentSeen.Migration;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.DeploymentSeen.WrongField;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.store.launch.LaunchRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The record of a search of a deployment, in a run whose history and logs would fail the ordinary rules. */
final class WrittenDeployment {
    static final Failure WRONG_PRICES = new Failure(
            "migration",
            "wrong data",
            "after a kill at COMMIT of UPDATE prices, $.price of step list (GET /items) was 120000 instead of 1200",
            List.of(kill(2), kill(3)),
            List.of(new WrongField("step list (GET /items)", "$.price", "1200", "<b>120000</b>")),
            List.of());
    static final Failure STUCK_LOCK = new Failure(
            "migration",
            "stuck lock",
            "after a kill at COMMIT of UPDATE lock, the new version failed two starts",
            List.of(kill(1)),
            List.of(),
            List.of("Waiting for changelog lock", "<script>alert(1)</script>"));
    static final Failure OLD_REPLICA = new Failure(
            "deploy",
            "old replica fails",
            "beside the new version, the old one answered step add with 500: column \"price\" does not exist",
            List.of(),
            List.of(new WrongField("step add (POST /items)", "status", "201", "500")),
            List.of("ERROR column \"price\" does not exist"));

    private static final List<String> STATEMENTS =
            List.of("COMMIT of UPDATE lock", "COMMIT of UPDATE prices", "COMMIT of INSERT history");

    final List<Failure> failures = new ArrayList<>();
    final List<String> doubts = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    int fields = 12;
    String unfinished;
    List<String> traps = List.of();

    private final List<ClaimResult> claims = new ArrayList<>();
    private final List<Trial> trials = new ArrayList<>();
    private Migration migration;

    /** @param states those of the three claims, separated by spaces */
    static WrittenDeployment ofClaims(String states) {
        WrittenDeployment written = new WrittenDeployment();
        for (String state : states.split(" ")) {
            written.claims.add(new ClaimResult(Claim.values()[written.claims.size()], State.valueOf(state), ""));
        }
        return written;
    }

    /** Both arguments have an outcome for each durable call, separated by spaces. Without races, there is only one replica. */
    static WrittenDeployment ofMigration(String kills, String races) {
        WrittenDeployment written = new WrittenDeployment();
        written.add("kill", "after", kills);
        List<DurableCall> calls = IntStream.range(0, written.trials.size())
                .mapToObj(i -> new DurableCall(
                        written.trials.get(i).point(), "before app/db COMMIT " + (i + 2), STATEMENTS.get(i)))
                .toList();
        written.add("race", "before", races);
        written.migration = new Migration(calls, 2400, !races.isEmpty());
        written.traps = List.of("every-migration-call");
        return written;
    }

    static String kill(int call) {
        return "kill after app/db COMMIT " + call + " during upgrade";
    }

    private void add(String effect, String side, String outcomes) {
        // A request that gets no durable reply counts only among the points before calls.
        int call = side.equals("before") ? 1 : 0;
        for (String outcome : outcomes.isEmpty() ? new String[0] : outcomes.split(" ")) {
            String point = side + " app/db COMMIT " + ++call;
            List<String> trap = List.of(effect + " " + point + " during upgrade");
            trials.add(new Trial(
                    "upgrade",
                    trap,
                    effect,
                    point,
                    "",
                    Outcome.valueOf(outcome),
                    List.of("F1"),
                    3000,
                    "",
                    List.of(),
                    Trial.Facts.NONE));
        }
    }

    WrittenDeployment failing(Failure... found) {
        failures.addAll(List.of(found));
        return this;
    }

    EditedRun run() {
        DeploymentSeen seen =
                new DeploymentSeen("shop:1", "shop:2", claims, migration, fields, failures, doubts, warnings);
        SearchRecord search = new SearchRecord(
                seen, trials, List.of(), SearchRecord.Ending.COMPLETE, unfinished, List.of(), List.of(), Map.of());
        return new EditedRun()
                .test("settings", traps.isEmpty() ? Map.of() : Map.of("--trap", traps))
                .fault("upgrade", 3000, 6000)
                .lacks(5)
                .down(3000, 20_000)
                .log("panic: column does not exist")
                .file(search::write)
                .file(LaunchRecord.ofWords(List.of("faultline", "run"))::write);
    }
}
