package onsite.labs.world;

import java.util.List;

/// A rule violation found in a run.
///
/// @param sentence the headline of the failure
/// @param answers the requests that show it, the offending one last; none if no client noticed
/// @param at when it became clear; replays end there
/// @param line in the candidate's code, or 0
public record RuleViolation(String sentence, List<CompletedRequest> answers, int at, int line) {
    public RuleViolation {
        answers = List.copyOf(answers);
    }

    public static RuleViolation at(int time, String sentence) {
        return new RuleViolation(sentence, List.of(), time, 0);
    }

    /// @param answers at least one
    public static RuleViolation in(List<CompletedRequest> answers, String sentence) {
        return new RuleViolation(
                sentence,
                answers,
                answers.stream().mapToInt(CompletedRequest::end).max().orElseThrow(),
                0);
    }

    public static RuleViolation in(CompletedRequest answer, String sentence) {
        return in(List.of(answer), sentence);
    }
}
