package onsite.app.interview.debrief;

import java.util.List;
import java.util.Optional;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.answers.AnswerLevel;
import onsite.app.platform.answers.DebriefView.Link;
import onsite.app.platform.answers.StoryExampleView;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.debrief.Debrief;

/// Links a round's designs and story questions to an answer one level above the candidate's. That's the level that the
/// debrief saw, or else the one that they're interviewing for.
final class AnswersAbove {
    private AnswersAbove() {}

    static List<Link> of(RoundDebrief debrief) {
        MockUserContext mock = debrief.mock();
        AnswerLevel level = AnswerLevel.above(
                debrief.result().debrief().flatMap(Debrief::level).orElseGet(() -> mock.level(debrief.round())));
        return debrief.round().mainItems().stream()
                .filter(item -> RoundSubjects.isReached(debrief.round(), item))
                .flatMap(item -> (item.exercise().is(ExerciseRegistry.SYSTEM_DESIGN)
                                ? design(mock, item, level)
                                : story(mock, item, level))
                        .stream())
                .distinct()
                .toList();
    }

    private static Optional<Link> design(MockUserContext mock, RoundExerciseState item, AnswerLevel level) {
        return LessonCatalog.of(mock.app().content())
                .worked(item.exercise().slug())
                .filter(worked -> worked.markdown().contains("### " + level.heading()))
                .map(worked -> new Link(level.invitation(), worked.address() + "?all#" + level.anchor(), ""));
    }

    private static Optional<Link> story(MockUserContext mock, RoundExerciseState item, AnswerLevel level) {
        return mock.question(item)
                .flatMap(mock.app().interview()::example)
                .filter(story -> story.levels().isPresent())
                .map(story -> new Link(
                        level.invitation(),
                        new StoryExampleView(story).address() + "#" + level.anchor(),
                        story.name()));
    }
}
