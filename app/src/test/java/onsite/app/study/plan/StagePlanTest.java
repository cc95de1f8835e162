package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import onsite.app.TestContent;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.coach.memory.Rating;
import onsite.coach.plan.InterviewTarget;
import onsite.coach.plan.Lessons;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlannableExercises;
import onsite.coach.plan.Planner;
import onsite.coach.plan.StudyHistory;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudyTime;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.ReportedProblems;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The plan serves the stage that's next at each company.
@Tag("slow")
class StagePlanTest {
    private static final Optional<LoopPhase> SCREEN = Optional.of(LoopPhase.SCREEN);
    private static final Optional<LoopPhase> ONSITE = Optional.of(LoopPhase.ONSITE);

    private Store store;
    private TodaysList list;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = Store.open(folder.resolve("onsite.db"));
        list = PlanCase.list(TestContent.all(), store);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void add(String company, Optional<LoopPhase> stage, int days, int minutes) {
        SeededPlan.add(list, company, stage, days, Level.MID, minutes);
    }

    private SeededPlan plan() {
        return SeededPlan.of(0, list);
    }

    private static List<StudySession> only(StudySession.Kind kind, List<StudySession> sessions) {
        return sessions.stream().filter(each -> each.kind() == kind).toList();
    }

    private static List<DailyTodoList.Step> mockSteps(SeededPlan plan) {
        return plan.days().values().stream()
                .flatMap(day -> day.lines().stream())
                .map(Checklist.Line::step)
                .filter(step -> step.kind().equals("mock"))
                .toList();
    }

    private static void assertOnlyCoding(List<StudySession> sessions) {
        assertThat(sessions)
                .filteredOn(each -> each.kind() != StudySession.Kind.CARDS && each.kind() != StudySession.Kind.LESSON)
                .allMatch(each -> each.round() == RoundType.CODING);
    }

    @ParameterizedTest
    @CsvSource({"meta, 120, 45", "uber, 480, 60", "DoorDash, 30, 45"})
    void aCodingScreenInFiveDaysGetsOnlyCodingAndItsOwnRound(String company, int minutes, int round) {
        add(company, SCREEN, 5, minutes);

        SeededPlan plan = plan();

        assertOnlyCoding(plan.sessions());
        assertThat(mockSteps(plan))
                .isNotEmpty()
                .allMatch(step -> step.minutes() == round
                        && step.address().equals("/mocks?round=coding")
                        && !step.title().contains("loop"));
        assertThat(list.suggestions().queue(list.practice().now()).fresh())
                .allMatch(card ->
                        PlanCase.exercise(ExerciseId.card(card.id())).rounds().contains(RoundType.CODING));
    }

    @Test
    void monthsBeforeAnAssessmentAreNotFilledWithMocksStoriesOrDesigns() {
        add("airbnb", Optional.of(LoopPhase.ASSESSMENT), 68, 480);
        add("airbnb", SCREEN, 75, 480);
        List<StudySession> sessions = plan().sessions();

        assertThat(sessions).filteredOn(StudySession::isAssessment).hasSizeBetween(3, 15);
        assertThat(only(StudySession.Kind.NEW, sessions)).noneMatch(each -> each.round() == RoundType.DESIGN);
    }

    @Test
    void monthsBeforeAScreenHaveOnlyAFewStories() {
        add("amazon", SCREEN, 68, 480);

        assertThat(only(StudySession.Kind.NEW, plan().sessions()))
                .filteredOn(each -> each.round() == RoundType.BEHAVIORAL)
                .hasSizeBetween(1, 6);
    }

    @Test
    void aLaterInterviewDoesNotDisplaceTheListForTheNextOne() {
        add("meta", SCREEN, 5, 120);
        add("amazon", Optional.of(LoopPhase.ASSESSMENT), 10, 120);
        Company meta = list.planning().company(new Slug("meta")).orElseThrow();

        assertThat(only(StudySession.Kind.NEW, plan().sessions()).stream().limit(6))
                .allMatch(each -> meta.hasReportedMost(each.items().getFirst()));
    }

    @Test
    void anAssessmentThatIsLongerThanTheDayKeepsItsLengthAndSaysSo() {
        add("DoorDash", Optional.of(LoopPhase.ASSESSMENT), 7, 60);

        SeededPlan plan = plan();

        assertThat(mockSteps(plan))
                .isNotEmpty()
                .allMatch(step -> step.minutes() == 90 && step.address().equals("/mocks?round=assessment"));
        assertThat(plan.days().values())
                .extracting(Checklist::summary)
                .contains("1 h 30 min. That's over your 1 h a day, but it's best done in one sitting.");
        assertThat(PlanCalendar.of(
                                plan.plan(), list.planning().target().orElseThrow(), store.journal(), list.planning())
                        .replace("\r\n ", ""))
                .contains("That's over your 1 h a day");
    }

    @Test
    void aScreenThisWeekComesBeforeAnOnsiteInThreeWeeks() {
        add("DoorDash", SCREEN, 5, 120);
        add("meta", ONSITE, 21, 120);

        SeededPlan plan = plan();

        assertOnlyCoding(plan.sessionsBefore(PlanCase.MONDAY.plusDays(5)));
        assertThat(only(StudySession.Kind.MOCK, plan.sessionsBefore(PlanCase.MONDAY.plusDays(5))))
                .isNotEmpty();
        assertThat(mockSteps(plan))
                .filteredOn(step -> step.address().equals("/mocks?company=meta"))
                .hasSize(4);
    }

    @Test
    void twoInterviewsOnOneDayAreBothServed() {
        add("DoorDash", SCREEN, 14, 180);
        add("stripe", ONSITE, 14, 180);
        assertThat(plan().plan().gaveWay())
                .anyMatch(sentence -> sentence.startsWith("You have 2 interviews on March 16"));

        List<StudySession> sessions = plan().sessions();

        for (StudySession.Kind kind : List.of(StudySession.Kind.NEW, StudySession.Kind.MOCK)) {
            assertThat(only(kind, sessions))
                    .extracting(StudySession::round)
                    .contains(RoundType.CODING, RoundType.DEBUGGING, RoundType.INTEGRATION);
        }
    }

    @Test
    void anAttachedListComesFirstInItsOrderEvenWithAHardProblemAtItsTop() {
        List<String> slugs = List.of("merge-k-lists", "coin-change", "lru-cache", "two-sum", "word-search");
        var company = Company.unknown(new Slug("doordash"), "DoorDash").at(LoopPhase.SCREEN);
        var own = ReportedProblems.own("Theirs", slugs.stream().map(Slug::new).toList(), List.of(), _ -> false);
        Company listed = company.with(company.rounds(), Optional.of(own));
        StoredInterviewTarget stored = PlanCase.target(listed.slug(), Level.JUNIOR, 9, 120, Optional.empty());
        List<ExerciseInfo> all = list.planning().exercises().all().toList();
        PlannableExercises catalog = list.planning()
                .selection()
                .choose(
                        all,
                        stored,
                        List.of(listed),
                        Optional.empty(),
                        false,
                        list.planning().lessons(),
                        Lessons.NONE);
        var target = new InterviewTarget(
                Optional.of(listed),
                Level.JUNIOR,
                stored.date(),
                StudyTime.of(120),
                Set.of(),
                Set.of(),
                Set.of(),
                List.of());

        var plan = (Plan) Planner.plan(
                target, catalog, new StudyHistory(PlanCase.MONDAY, Map.of(), Map.of(), Map.of()), PlanCase.MONDAY);

        assertThat(new PlanCase(listed, Level.JUNIOR, 9, plan).problems().keySet())
                .extracting(each -> each.id().slug().text())
                .hasSizeGreaterThan(slugs.size())
                .startsWith(slugs.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMonthForMetaHasItsListAndTheRoundsThatReadinessNeedsAndNoFiller(boolean knowsStage) {
        add("meta", ONSITE.filter(_ -> knowsStage), 31, 120);

        SeededPlan plan = plan();

        Company meta = plan.interviews().getFirst().company().orElseThrow();
        List<ExerciseInfo> problems = only(StudySession.Kind.NEW, plan.sessions()).stream()
                .filter(each -> each.round() == RoundType.CODING)
                .map(PlanCase::exercise)
                .toList();
        assertThat(problems)
                .filteredOn(each -> meta.hasReported(each.id()))
                .hasSizeGreaterThanOrEqualTo(28)
                .anyMatch(each -> each.difficulty() == Difficulty.HARD)
                .anyMatch(each -> each.name().equals("LRU Cache"));
        assertThat(plan.sessions())
                .filteredOn(each -> each.kind() != StudySession.Kind.CARDS && each.kind() != StudySession.Kind.LESSON)
                .extracting(StudySession::round)
                .containsOnly(RoundType.CODING, RoundType.ASSISTED, RoundType.DESIGN, RoundType.BEHAVIORAL);
        for (Round round : meta.rounds()) {
            assertThat(only(StudySession.Kind.MOCK, plan.sessions()))
                    .filteredOn(each -> each.round() == round.type())
                    .hasSizeGreaterThanOrEqualTo(RoundReadiness.needed(round.type()));
        }
        assertThat(plan.plan().days()).allMatch(day -> day.minutes() <= 120);
    }

    @Test
    void theWeeksChartCallsTheHoursAGoal() {
        add("meta", ONSITE, 2, 120);

        assertThat(WeeklyPracticeChart.of(list.practice(), PlanCase.MONDAY).total())
                .isEqualTo("Goal: 4 h");
    }

    @Test
    void pickingAnotherExerciseKeepsTheHours() {
        add("meta", ONSITE, 31, 60);

        for (int i = 0; i < 5; i++) {
            list.pickAnother();
            assertThat(list.checklist().lines().stream()
                            .mapToInt(line -> line.step().minutes())
                            .sum())
                    .isLessThanOrEqualTo(60);
        }
    }

    @Test
    void passingAHardBugSquashTakesTheEasyOnesOffTodayAndThePlan() {
        add("stripe", ONSITE, 14, 240);
        Predicate<StudySession> isEasySquash = each -> each.kind() == StudySession.Kind.NEW
                && each.round() == RoundType.DEBUGGING
                && PlanCase.exercise(each).difficulty() == Difficulty.EASY;
        assertThat(plan().sessionsBefore(PlanCase.MONDAY.plusDays(1))).anyMatch(isEasySquash);

        passHard("squash");

        assertThat(plan().sessions())
                .noneMatch(isEasySquash)
                .anyMatch(each -> each.kind() == StudySession.Kind.NEW && each.round() == RoundType.DEBUGGING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"squash", "kata", "sql", "levels", "object"})
    void afterAHardExerciseUpNextIsAnotherOfItsKindThatIsNotEasy(String kind) {
        add("stripe", ONSITE, 14, 120);
        ExerciseId done = passHard(kind);

        ExerciseId next = new NextStepRecommender(list, list.practice(), list.planning())
                .steps(List.of())
                .after(done)
                .flatMap(Recommendation::exercise)
                .orElseThrow();

        assertThat(next.kind()).isEqualTo(kind);
        assertThat(next).isNotEqualTo(done);
        assertThat(PlanCase.exercise(next).difficulty()).isNotEqualTo(Difficulty.EASY);
    }

    private ExerciseId passHard(String kind) {
        ExerciseId id = list.planning()
                .exercises()
                .all(kind)
                .filter(each -> each.difficulty() == Difficulty.HARD)
                .findFirst()
                .orElseThrow()
                .id();
        new PracticeEntryLog(store.journal())
                .add(PracticeEntry.rated(id, Rating.GOOD, Duration.ofMinutes(20), PlanCase.CLOCK.instant()));
        return id;
    }

    private static List<String> slugs(List<StudySession> sessions) {
        return sessions.stream()
                .flatMap(each -> each.items().stream())
                .map(id -> id.slug().text())
                .toList();
    }

    @Test
    void threeDaysForAStaffOnsiteHaveADesignAndAStory() {
        SeededPlan.add(list, "Ramp", ONSITE, 3, Level.STAFF, 45);
        assertThat(only(StudySession.Kind.NEW, plan().sessions()))
                .extracting(StudySession::round)
                .contains(RoundType.CODING, RoundType.DESIGN, RoundType.BEHAVIORAL);
    }

    @Test
    void aSeniorWithTwoWeeksGetsNoEasyProblems() {
        SeededPlan.add(list, "apple", ONSITE, 14, Level.SENIOR, 240);
        assertThat(plan().sessions())
                .filteredOn(each -> each.items().stream().anyMatch(id -> id.is(ExerciseId.PROBLEM)))
                .isNotEmpty()
                .noneMatch(each -> PlanCase.exercise(each).difficulty() == Difficulty.EASY);
    }

    @ParameterizedTest
    @CsvSource({"apple, 7, 120", "amazon, 14, 180", "google, 30, 60", "DoorDash, 21, 120"})
    void theCoreStoriesComeBeforeTheFirstBehavioralMockRoundAndTheInterview(String company, int days, int minutes) {
        add(company, ONSITE, days, minutes);
        List<StudySession> before = plan().sessions().stream()
                .takeWhile(each -> each.kind() != StudySession.Kind.MOCK || each.round() != RoundType.BEHAVIORAL)
                .toList();
        assertThat(slugs(before))
                .contains("conflict-with-coworker", "learnt-from-failure", "greatest-impact", "why-this-mission");
    }

    @Test
    void longDaysForTwoCompaniesTeachThePrinciplesFirstAndHaveNoFillerAndKeepTheEveForTheNextInterview() {
        SeededPlan.add(list, "amazon", ONSITE, 77, Level.JUNIOR, 480);
        SeededPlan.add(list, "anthropic", ONSITE, 89, Level.JUNIOR, 480);
        SeededPlan plan = plan();
        assertThat(slugs(plan.sessions()))
                .containsSubsequence("leadership-principles", "beyond-the-job")
                .doesNotContain("suffix-array", "burrows-wheeler");
        List<StudySession> eve = plan.sessionsBefore(PlanCase.MONDAY.plusDays(77));
        assertThat(eve.subList(plan.sessionsBefore(PlanCase.MONDAY.plusDays(75)).size(), eve.size()))
                .filteredOn(each -> each.kind() == StudySession.Kind.REVIEW)
                .isNotEmpty()
                .noneMatch(each -> each.round() == RoundType.LEVELS
                        || PlanCase.exercise(each).topics().contains("ai"));
        assertThat(plan.plan().gaveWay()).anyMatch(sentence -> sentence.endsWith("Take a day off each week."));
    }
}
