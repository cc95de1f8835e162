package onsite.codebase.assisted;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;

/// The results of a test run.
///
/// @param results one for each of the exercise's tests, even if the program doesn't compile; then the candidate's own
/// @param trouble why tests didn't run, in a sentence
/// @param messages the source locations of the compile error or crash
public record TestRun(List<Result> results, Optional<String> trouble, List<CompilerMessage> messages) {
    public enum Source {
        VISIBLE,
        HIDDEN,
        OWN
    }

    /// @param message why it failed
    /// @param printed empty for a hidden test
    public record Result(Source source, String name, boolean passed, String message, String printed) {}

    public TestRun {
        results = List.copyOf(results);
        messages = List.copyOf(messages);
    }

    public List<Result> of(Source source) {
        return results.stream().filter(each -> each.source() == source).toList();
    }

    public List<Result> failed(Source source) {
        return of(source).stream().filter(each -> !each.passed()).toList();
    }

    public boolean passes(String name) {
        return results.stream().anyMatch(each -> each.name().equals(name) && each.passed());
    }

    public boolean allPassed() {
        return trouble.isEmpty() && results.stream().allMatch(Result::passed);
    }
}
