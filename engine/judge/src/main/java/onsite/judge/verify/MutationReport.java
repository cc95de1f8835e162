package onsite.judge.verify;

import java.time.Duration;
import java.util.List;

/// The results of mutation testing a package's reference solution.
///
/// @param made the number of mutants that compile to distinct bytecode
/// @param killed how many failed a test
/// @param declared how many passed all tests and are declared equivalent in `mutants.yaml`
/// @param survivors the undeclared ones that passed all tests
/// @param elapsed the total wall time
public record MutationReport(int made, int killed, int declared, List<Mutant> survivors, Duration elapsed) {
    public MutationReport {
        survivors = List.copyOf(survivors);
        if (made != killed + declared + survivors.size()) {
            throw new IllegalArgumentException("%s mutants were not made of %s killed, %s declared and %s survivors"
                    .formatted(made, killed, declared, survivors.size()));
        }
    }
}
