package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.platform.context.Feature;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.catalog.interview.InterviewContent;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.coach.plan.Plan;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DesignLanguagesTest {
    private static final LocalDate MONDAY = LocalDate.of(2026, 3, 2);

    @Test
    void aPlanOnlyHasObjectDesignsInTheCandidatesLanguages(@TempDir Path folder) {
        LoadedContent content = withChessAtAmazon(LoadedContent.read(TestContent.FEW));
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            var planning = PlanCase.planning(
                    content,
                    store.journal(),
                    new PracticeHistory(
                            store.journal(),
                            new MockRoundHistory(new MockEventLog(store.journal())),
                            Feature.exercises(FeatureRegistry.ALL, content, store.journal()),
                            content.interview(),
                            new ReviewScheduler(SchedulerSettings.DEFAULT),
                            ZoneOffset.UTC,
                            () -> Instant.parse("2100-01-01T00:00:00Z")),
                    Clock.fixed(MONDAY.atTime(12, 0).toInstant(ZoneOffset.UTC), ZoneOffset.UTC));

            assertThat(designs(planning, Set.of(Language.PYTHON)))
                    .contains("parking-lot")
                    .doesNotContain("chess");
            assertThat(designs(planning, Set.of(Language.PYTHON, Language.JAVA)))
                    .contains("chess");
            assertThat(designs(planning, Set.of())).contains("chess");
            assertThat(designs(planning, Set.of(Language.CPP))).contains("chess");
        }
    }

    /// Amazon's object design round is optional, so its plan has only the designs that it's known for.
    private static LoadedContent withChessAtAmazon(LoadedContent content) {
        InterviewContent real = content.interview();
        var chess = new Company.Favorites(Set.of(), Set.of(), Set.of(), Set.of(new Slug("chess")));
        var companies = new TreeMap<>(real.companies());
        companies.computeIfPresent(
                new Slug("amazon"),
                (_, it) -> new Company(
                        it.slug(),
                        it.name(),
                        it.aliases(),
                        it.focus(),
                        it.style(),
                        it.basis(),
                        it.rounds(),
                        it.tips(),
                        it.typical().and(chess),
                        it.reported(),
                        it.culture(),
                        it.facts()));
        var interview = new InterviewContent(
                companies,
                real.frames(),
                real.bars(),
                real.interviewers(),
                real.questions(),
                real.process(),
                real.day(),
                List.of(),
                List.of());
        return new LoadedContent(content.root(), content.catalog(), content.decks(), interview, Optional.empty());
    }

    private static List<String> designs(StudyPlanService planning, Set<Language> languages) {
        var target = new StoredInterviewTarget(
                Optional.of(new Slug("amazon")),
                Level.SENIOR,
                MONDAY.plusWeeks(12),
                240,
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(languages),
                new TreeSet<>(),
                MONDAY,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
        return ((Plan) planning.plan(target))
                .days().stream()
                        .flatMap(day -> day.sessions().stream())
                        .flatMap(session -> session.items().stream())
                        .filter(id -> id.is(ExerciseRegistry.OBJECT))
                        .map(id -> id.slug().text())
                        .toList();
    }
}
