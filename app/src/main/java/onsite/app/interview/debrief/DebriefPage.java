package onsite.app.interview.debrief;

import java.util.List;
import java.util.Optional;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.html.Html;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;

/// The view model of `debrief.jte`: a round's debrief, and a section for each exercise.
///
/// @param comparisons the candidate's work beside the solution
public record DebriefPage(
        RoundDebrief debrief, DebriefParts parts, List<RoundDebriefSection> sections, List<Html> comparisons) {

    public static DebriefPage of(MockUserContext mock, RoundState round, RoundDebriefs debriefs) {
        DebriefParts parts = debriefs.open(mock, round);
        List<RoundExerciseState> items =
                round.items().stream().filter(item -> item.room().isEmpty()).toList();
        return new DebriefPage(
                RoundDebrief.of(mock, round),
                parts,
                items.stream()
                        .map(item -> RoundDebriefSection.of(mock, round, item))
                        .toList(),
                items.stream()
                        .flatMap(item -> comparison(mock, round, item).stream())
                        .toList());
    }

    private static Optional<Html> comparison(MockUserContext mock, RoundState round, RoundExerciseState item) {
        return mock.mocks()
                .roundKinds()
                .script(item.plan())
                .flatMap(script -> new CandidateWork(mock, round, item)
                        .judged().reversed().stream()
                                .findFirst()
                                .flatMap(last -> script.comparison(
                                        last.submission(), mock.app().content())))
                .map(figure -> mock.app().templates().part(figure.template(), figure));
    }
}
