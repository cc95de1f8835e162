package onsite.app.interview.mock;

import java.util.Optional;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.web.PageDraft;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Question;

/// The view model of a round's exercise that isn't a coding problem.
///
/// @param address the URL of its own page; empty if it's answered here
/// @param code for the candidate to read; may be empty
/// @param probed whether the interviewer asks about the answer
public record QuestionView(
        String name, String asks, String address, String code, String notes, PageDraft draft, boolean probed) {
    public static QuestionView of(MockUserContext mock, RoundState round, RoundExerciseState item) {
        Optional<ExerciseInfo> exercise = mock.exercise(item);
        Optional<Question> question = mock.question(item);
        return new QuestionView(
                mock.name(item),
                exercise.map(ExerciseInfo::text).orElse("This question is no longer in Onsite."),
                exercise.isEmpty() || question.isPresent() ? "" : ExerciseRegistry.address(item.exercise()),
                question.flatMap(Question::code).orElse(""),
                item.notes(),
                mock.sessions().answerDrafts().forPage(round, item.index()),
                question.isPresent());
    }
}
