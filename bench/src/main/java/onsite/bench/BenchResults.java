package onsite.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Collects the rows of a run, and keeps one row's failure from stopping the others.
final class BenchResults {
    private static final int REASON_CHARACTERS_MAX = 240;

    private final Set<PerformanceTarget> wanted;
    private final Map<String, ResultRow> rows = new LinkedHashMap<>();
    private final Set<String> otherFailures = new LinkedHashSet<>();
    private boolean failed;
    private boolean ownFailed;

    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    BenchResults(Set<PerformanceTarget> wanted) {
        this.wanted = Set.copyOf(wanted);
    }

    boolean wantsAny(PerformanceTarget... bars) {
        return Stream.of(bars).anyMatch(wanted::contains);
    }

    /// Creates the row on first use.
    ResultRow row(PerformanceTarget goal, String variant) {
        return rows.computeIfAbsent(goal + variant, _ -> new ResultRow(goal, variant));
    }

    /// Runs a step. If it throws, its rows show why, and skip their later steps for this build.
    void attempt(InstalledBuild build, Step step, ResultRow... affected) throws InterruptedException {
        if (Stream.of(affected).anyMatch(row -> row.hasFailed(build))) {
            return;
        }
        try {
            step.run();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            failed = true;
            ownFailed |= build.isOwn();
            System.err.println(build.name() + " failed: " + e);
            String why = reason(e);
            Stream.of(affected).forEach(row -> row.fail(build, why));
            if (Stream.of(affected).noneMatch(row -> wanted.contains(row.bar()))) {
                otherFailures.add("A preparation failed for " + build.name() + ": " + why);
            }
        }
    }

    /// The error message, shortened to fit a table cell.
    private static String reason(Exception e) {
        Throwable cause = e instanceof ExecutionException ? e.getCause() : null;
        String why = String.valueOf(cause == null ? e : cause)
                .replaceFirst("^java\\.io\\.IOException: ", "")
                .replaceAll("[\\s|]+", " ");
        return why.substring(0, Math.min(why.length(), REASON_CHARACTERS_MAX));
    }

    boolean hasFailures() {
        return failed;
    }

    boolean hasOwnFailures() {
        return ownFailed;
    }

    /// A table in Markdown, followed by the failures that no row shows.
    String text(String otherName, Predicate<PerformanceTarget> shown) {
        List<String> lines = new ArrayList<>();
        lines.add("| what | this build | " + otherName + " | ratio | bar | holds |");
        lines.add("|---|--:|--:|--:|---|---|");
        for (PerformanceTarget goal : PerformanceTarget.values()) {
            if (wanted.contains(goal) && shown.test(goal)) {
                rows.values().stream().filter(row -> row.bar() == goal).forEach(row -> lines.add(row.text()));
            }
        }
        otherFailures.forEach(failure -> lines.add("\n" + failure));
        return String.join("\n", lines);
    }
}
