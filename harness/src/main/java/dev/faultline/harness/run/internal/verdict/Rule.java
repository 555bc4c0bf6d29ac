package dev.faultline.harness.run.internal.verdict;

import java.util.List;

/** One requirement for a VALID verdict, or one thing that the verdict must disclose. A rule reads only the stored run. */
@FunctionalInterface
interface Rule {
    List<Result> check(StoredRun run);
}
