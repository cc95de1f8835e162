package onsite.kattis;

import java.util.List;

/// The result of checking a whole package.
///
/// @param faults a sentence each; empty if the package passes
/// @param tests the number of tests
/// @param submissions how many were run
/// @param notes what was skipped, and why; these don't fail the check
public record KattisCheckReport(List<String> faults, int tests, int submissions, List<String> notes) {
    public KattisCheckReport {
        faults = List.copyOf(faults);
        notes = List.copyOf(notes);
    }
}
