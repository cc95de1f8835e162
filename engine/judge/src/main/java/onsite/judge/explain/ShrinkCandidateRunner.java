package onsite.judge.explain;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import onsite.judge.tests.BrokenPackageException;

/// Runs a submission on a batch of inputs.
interface ShrinkCandidateRunner {

    /// How the submission fails on an input.
    ///
    /// @param message one sentence; empty if the checker must provide it
    /// @param line 1-based; 0 if unknown
    record Failing(String expected, String actual, String message, int line) {
        Failing(String expected, String actual) {
            this(expected, actual, "", 0);
        }
    }

    /// @param inputs canonical JSON of the signature's types, not necessarily valid
    /// @return the failure for each input; empty if it passes or the input is invalid
    List<Optional<Failing>> of(List<String> inputs) throws IOException, InterruptedException, BrokenPackageException;
}
