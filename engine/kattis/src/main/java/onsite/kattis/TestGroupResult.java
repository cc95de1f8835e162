package onsite.kattis;

import java.util.List;
import java.util.OptionalDouble;
import onsite.exercise.Verdict;

/// The result of a test group.
///
/// @param name such as `secret/group1`
/// @param verdict by the package's rules: a group that always accepts is Accepted whatever its tests did
/// @param score empty for a problem without scores, and for the samples
/// @param scoreMax infinite if unbounded; empty if none is stated
/// @param run whether any of its tests was run
public record TestGroupResult(
        String name,
        Verdict verdict,
        OptionalDouble score,
        OptionalDouble scoreMax,
        boolean run,
        List<TestGroupResult> groups) {
    public TestGroupResult {
        groups = List.copyOf(groups);
    }
}
