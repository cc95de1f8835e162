package onsite.coach.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.coach.Made;
import onsite.coach.loop.RoundKind;
import onsite.coach.plan.StudyHistory.Past;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Test;

/// How a plan adapts to the candidate. The rules for real companies are in `PlanRulesTest`.
class PlannerTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 2);
    private static final ExerciseId EASY = ExerciseId.problem(new Slug("easy-0"));

    private static InterviewTarget target(int days, int minutes) {
        return new InterviewTarget(
                Optional.empty(),
                Level.SENIOR,
                TODAY.plusDays(days),
                StudyTime.of(minutes),
                Set.of(),
                Set.of(),
                Set.of(Language.JAVA),
                List.of());
    }

    private static Plan plan(int days, int minutes, StudyHistory history) {
        return (Plan) Planner.plan(target(days, minutes), Catalogs.usual(), history, TODAY);
    }

    private static StudyHistory past(LocalDate start, Map<ExerciseId, Past> past) {
        return new StudyHistory(start, past, Map.of(), Map.of());
    }

    private static List<StudySession> sessions(Plan plan, Kind kind) {
        return plan.days().stream()
                .flatMap(day -> day.sessions().stream())
                .filter(session -> session.kind() == kind)
                .toList();
    }

    @Test
    void failedProblemsComeBackAfterTwoStudyDaysBeforeAnythingElse() {
        var failed = Map.of(EASY, new Past(TODAY.minusDays(1), 0, true));

        Plan plan = plan(42, 120, past(TODAY.minusDays(10), failed));

        assertThat(plan.days().getFirst().sessions())
                .noneMatch(session -> session.items().contains(EASY));
        StudySession first = plan.days().get(1).sessions().getFirst();
        assertThat(first.kind()).isEqualTo(Kind.RETRY);
        assertThat(first.items()).containsExactly(EASY);
    }

    @Test
    void nothingIsNewWhileFailedProblemsWait() {
        Map<ExerciseId, Past> failed = new HashMap<>();
        for (int i = 0; i < 6; i++) {
            failed.put(ExerciseId.problem(new Slug("medium-" + i)), new Past(TODAY.minusDays(5), 0, true));
        }

        Plan plan = plan(42, 120, past(TODAY.minusDays(10), failed));

        assertThat(plan.days().getFirst().sessions())
                .extracting(StudySession::kind)
                .containsOnly(Kind.RETRY, Kind.CARDS);
    }

    @Test
    void solvedProblemsAreNotNew() {
        var solved = Map.of(EASY, new Past(TODAY.minusDays(1), 1, false));

        Plan plan = plan(42, 120, past(TODAY.minusDays(10), solved));

        assertThat(sessions(plan, Kind.NEW))
                .noneMatch(session -> session.items().contains(EASY));
        assertThat(sessions(plan, Kind.REVIEW))
                .anyMatch(session -> session.items().contains(EASY));
    }

    @Test
    void strongTopicsGiveWayToWeakOnes() {
        List<ExerciseInfo> exercises = new ArrayList<>();
        Map<ExerciseId, Integer> places = new HashMap<>();
        for (int i = 0; i < 60; i++) {
            String topic = i % 2 == 0 ? "strong" : "weak";
            exercises.add(Made.problem(topic + "-" + i, Difficulty.MEDIUM, 30, topic));
            places.put(exercises.getLast().id(), i % 2);
        }
        var catalog = new PlannableExercises(exercises, List.of(), places);
        var history = new StudyHistory(TODAY, Map.of(), Map.of(), Map.of("strong", 0.9, "weak", 0.1));

        Plan plan = (Plan) Planner.plan(target(21, 60), catalog, history, TODAY);

        List<StudySession> fresh = sessions(plan, Kind.NEW);
        long weak =
                fresh.stream().filter(each -> each.title().startsWith("weak")).count();
        assertThat(weak).isGreaterThan(fresh.size() * 6L / 10);
    }

    @Test
    void missedDaysDropNewProblemsAndNothingPilesUp() {
        Plan all = plan(42, 120, Catalogs.nothingDone(TODAY));

        Plan late = plan(28, 120, past(TODAY.minusDays(14), Map.of()));

        assertThat(late.standing().missedDays()).isEqualTo(14);
        assertThat(late.days()).allMatch(day -> day.minutes() <= 120);
        assertThat(late.planned().medium()).isLessThan(all.planned().medium());
        assertThat(late.gaveWay().getFirst())
                .isEqualTo("You missed 14 of 14 study days. The days ahead don't get longer: you still"
                        + " practice 2 hours a day.");
    }

    @Test
    void aDayThatIsHalfDoneGetsTheOtherHalf() {
        var history = new StudyHistory(TODAY, Map.of(), Map.of(TODAY, 100), Map.of());

        PlanDay today = plan(9, 180, history).days().getFirst();

        assertThat(today.doneMinutes()).isEqualTo(100);
        assertThat(today.minutes()).isEqualTo(80);
    }

    @Test
    void whatIsGoneIsNotPlanned() {
        var gone = ExerciseId.problem(new Slug("gone"));

        assertThat(plan(9, 60, past(TODAY, Map.of(gone, new Past(TODAY, 1, false))))
                        .days())
                .allMatch(day ->
                        day.sessions().stream().noneMatch(each -> each.items().contains(gone)));
    }

    @Test
    void aClockThatWasSetBackStartsThePlanToday() {
        assertThat(plan(9, 60, Catalogs.nothingDone(TODAY.plusDays(5))).days()).hasSize(9);
    }

    @Test
    void ownExercisesKeepTheirLinks() {
        var link = Optional.of("https://example.org/two-sum");
        var own = Made.exercise(ExerciseId.own("two-sum"), Difficulty.EASY, RoundType.CODING, 20, link);
        var catalog = new PlannableExercises(List.of(own), List.of(), Map.of());

        Plan plan = (Plan) Planner.plan(target(9, 60), catalog, Catalogs.nothingDone(TODAY), TODAY);

        assertThat(sessions(plan, Kind.NEW)).extracting(StudySession::link).containsExactly(link);
    }

    @Test
    void mockRoundsThatAreDoneCountTowardThoseThatReadinessNeeds() {
        var design = new StudyHistory.Mock(RoundKind.of(RoundType.DESIGN), TODAY.minusDays(3));
        StudyHistory nothing = Catalogs.nothingDone(TODAY);

        assertThat(sessions(plan(14, 240, nothing), Kind.MOCK))
                .filteredOn(each -> each.round() == RoundType.DESIGN)
                .hasSizeGreaterThanOrEqualTo(3);
        assertThat(plan(5, 60, nothing).gaveWay()).anyMatch(sentence -> sentence.contains("System design (3)"));
        assertThat(plan(5, 60, nothing.with(List.of(design, design))).gaveWay())
                .anyMatch(sentence -> sentence.contains("System design (1)"));
    }
}
