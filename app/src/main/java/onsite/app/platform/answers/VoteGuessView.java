package onsite.app.platform.answers;

import java.util.Arrays;
import java.util.List;
import onsite.exercise.interview.Grade;

/// The view model of `guess.jte`, where the candidate guesses the result before the debrief. One click posts the field
/// `guess`.
///
/// @param subject as in [DebriefView]
/// @param action the form's URL
public record VoteGuessView(String subject, String question, String action, List<Choice> choices) {
    public record Choice(String value, String label) {}

    public VoteGuessView {
        choices = List.copyOf(choices);
    }

    public static VoteGuessView ofGrades(String subject, String question, String action) {
        return new VoteGuessView(
                subject,
                question,
                action,
                Arrays.stream(Grade.values())
                        .map(grade -> new Choice(grade.id(), grade.label()))
                        .toList());
    }
}
