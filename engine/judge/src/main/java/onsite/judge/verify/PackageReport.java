package onsite.judge.verify;

import java.util.List;
import java.util.Optional;

/// @param faults a sentence each; empty if the package passes
/// @param warnings a sentence each; these don't fail the check
/// @param tests the number of tests
/// @param submissions how many were run
/// @param costs of the accepted solutions, one per language that has one
/// @param mutants empty if mutation testing was skipped
public record PackageReport(
        List<String> faults,
        List<String> warnings,
        int tests,
        int submissions,
        List<SlowestSolutionTime> costs,
        Optional<MutationReport> mutants) {
    public PackageReport {
        faults = List.copyOf(faults);
        warnings = List.copyOf(warnings);
        costs = List.copyOf(costs);
    }
}
