package onsite.app.admin.authoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.judge.verify.MutationReport;
import onsite.judge.verify.PackageReport;

/// The result of checking one exercise.
///
/// @param facts statistics about an exercise that could be run
/// @param isDecided false if something couldn't be checked
record ContentCheckResult(
        List<String> complaints,
        List<String> warnings,
        List<String> facts,
        Optional<MutationReport> mutants,
        boolean isDecided) {
    static ContentCheckResult broken(List<String> complaints) {
        return new ContentCheckResult(complaints, List.of(), List.of(), Optional.empty(), true);
    }

    static ContentCheckResult passed(List<String> warnings, List<String> facts) {
        return new ContentCheckResult(List.of(), warnings, facts, Optional.empty(), true);
    }

    static ContentCheckResult read() {
        return broken(List.of());
    }

    static ContentCheckResult of(PackageReport report) {
        return new ContentCheckResult(report.faults(), report.warnings(), facts(report), report.mutants(), true);
    }

    static ContentCheckResult of(Found found) {
        return new ContentCheckResult(
                found.complaints(),
                List.of(),
                found.facts(),
                Optional.empty(),
                found.undecided().isEmpty());
    }

    boolean hasPassed() {
        return complaints.isEmpty();
    }

    /// Adds the error from loading the exercise's page, unless the check has already failed.
    ContentCheckResult withPage(Optional<String> mistake) {
        return hasPassed() && mistake.isPresent()
                ? new ContentCheckResult(List.of(mistake.get()), warnings, facts, mutants, isDecided)
                : this;
    }

    private static List<String> facts(PackageReport report) {
        var facts = new ArrayList<String>();
        if (!report.costs().isEmpty()) {
            facts.add(report.tests()
                    + " tests; the slowest takes "
                    + report.costs().stream()
                            .map(cost -> cost.language().label() + " " + cost)
                            .collect(Collectors.joining(", ")));
        }
        report.mutants()
                .ifPresent(mutants -> facts.add(String.format(
                        Locale.ROOT,
                        "%d mutants in %.1f s: %d killed, %d declared equivalent, %d survive",
                        mutants.made(),
                        mutants.elapsed().toMillis() / 1e3,
                        mutants.killed(),
                        mutants.declared(),
                        mutants.survivors().size())));
        return facts;
    }
}
