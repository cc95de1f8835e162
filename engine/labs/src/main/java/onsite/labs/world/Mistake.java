package onsite.labs.world;

import java.util.List;

/// A rule violation found in a run.
///
/// @param sentence the headline of the failure
/// @param answers the requests that show it, the offending one last; none if no client noticed
/// @param at when it became clear; replays end there
/// @param line in the candidate's code, or 0
public record Mistake(String sentence, List<Answer> answers, int at, int line) {
    public Mistake {
        answers = List.copyOf(answers);
    }

    public static Mistake at(int time, String sentence) {
        return new Mistake(sentence, List.of(), time, 0);
    }

    /// @param answers at least one
    public static Mistake in(List<Answer> answers, String sentence) {
        return new Mistake(
                sentence, answers, answers.stream().mapToInt(Answer::end).max().orElseThrow(), 0);
    }

    public static Mistake in(Answer answer, String sentence) {
        return in(List.of(answer), sentence);
    }
}
