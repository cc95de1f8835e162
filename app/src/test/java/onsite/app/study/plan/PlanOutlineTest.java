package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.app.TestContent;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.coach.memory.Rating;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanOutlineTest {
    private static final Instant LAST_WEEK = Instant.parse("2026-02-24T12:00:00Z");

    @Test
    void theOutlineHasThePlansSessionsHoweverManyCardsThereAre(@TempDir Path folder) {
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            addCards(store.journal());
            StudyPlanService planning = PlanCase.planning(TestContent.all(), store);
            var target = PlanCase.target(new Slug("google"), Level.SENIOR, 9, 120, Optional.empty());

            assertThat(sessions(planning.outline(target, Optional.empty())))
                    .anyMatch(session -> session.contains(" CARDS "))
                    .isEqualTo(sessions(planning.plan(target)));
        }
    }

    private static void addCards(Journal journal) {
        for (int i = 0; i < 60; i++) {
            String id = "mine-" + i;
            journal.entries(CustomCard.KIND).put(id, new CustomCard("Why " + i + "?", "Because."), LAST_WEEK);
            if (i % 2 == 0) {
                ExerciseId card = ExerciseId.card(new Slug(id));
                new PracticeEntryLog(journal)
                        .add(PracticeEntry.rated(card, Rating.GOOD, Duration.ofSeconds(9), LAST_WEEK));
            }
        }
    }

    private static List<String> sessions(PlanOutcome outcome) {
        return ((Plan) outcome)
                .days().stream()
                        .flatMap(day -> day.sessions().stream().map(session -> day.date() + " " + described(session)))
                        .toList();
    }

    private static String described(StudySession session) {
        boolean mayDiffer = session.kind() == StudySession.Kind.CARDS;
        return session.kind() + " " + session.minutes() + " " + (mayDiffer ? "" : session.items());
    }
}
