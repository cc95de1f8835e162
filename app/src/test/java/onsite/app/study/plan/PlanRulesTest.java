package onsite.app.study.plan;

import static onsite.app.study.plan.PlanCase.EXERCISES;
import static onsite.app.study.plan.PlanCase.assertAtMost;
import static onsite.app.study.plan.PlanCase.exercise;
import static onsite.app.study.plan.PlanCase.minutesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.coach.mock.LoopRequest;
import onsite.coach.plan.DifficultyCounts;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An experienced coach's rules for study plans, checked with the real content for every company
/// and level. The candidate starts on a Monday. In long plans, Sundays are off.
@Tag("slow")
class PlanRulesTest {
    /// How much of a senior's time goes to each round, in percent and without cards. Domain
    /// questions count as design if the company has no domain round.
    private static final Map<String, Map<RoundType, Integer>> SHARES = Map.ofEntries(
            shares("google", 62, 21, 9),
            shares("amazon", 53, 18, 19),
            shares("meta", 51, 22, 13, RoundType.ASSISTED, 7),
            shares("microsoft", 58, 22, 13),
            shares("apple", 49, 20, 11, RoundType.DOMAIN, 13),
            shares("uber", 57, 24, 12),
            shares("linkedin", 57, 24, 12),
            shares("coinbase", 45, 24, 11, RoundType.LEVELS, 13),
            shares("openai", 20, 23, 11, RoundType.LEVELS, 21, RoundType.PROJECT, 15),
            shares("anthropic", 20, 23, 11, RoundType.LEVELS, 21, RoundType.PROJECT, 15),
            shares("airbnb", 45, 27, 12, RoundType.CROSS_FUNCTIONAL, 9),
            shares("stripe", 17, 20, 10, RoundType.LEVELS, 18, RoundType.INTEGRATION, 15, RoundType.DEBUGGING, 12),
            shares("netflix", 29, 28, 9, RoundType.PROJECT, 13, RoundType.CODE_REVIEW, 13),
            shares("startups", 47, 20, 12, RoundType.PROJECT, 14));

    private static Map.Entry<String, Map<RoundType, Integer>> shares(
            String company, int coding, int design, int behavioral, Object... others) {
        Map<RoundType, Integer> shares = new HashMap<>();
        shares.put(RoundType.CODING, coding);
        shares.put(RoundType.DESIGN, design);
        shares.put(RoundType.BEHAVIORAL, behavioral);
        for (int i = 0; i < others.length; i += 2) {
            shares.put((RoundType) others[i], (Integer) others[i + 1]);
        }
        return Map.entry(company, shares);
    }

    private static final List<PlanCase> CASES = new ArrayList<>();
    private static final List<PlanCase> WITHOUT_REPORTS = new ArrayList<>();

    @BeforeAll
    static void plan(@TempDir Path folder) {
        if (CASES.isEmpty()) {
            CASES.addAll(PlanCase.all(folder));
            WITHOUT_REPORTS.addAll(PlanCase.withoutReports(folder));
        }
    }

    static Stream<PlanCase> all() {
        return CASES.stream();
    }

    static Stream<PlanCase> ofNineDays() {
        return CASES.stream().filter(each -> each.days() == 9);
    }

    static Stream<PlanCase> ofWeeks() {
        return Stream.concat(CASES.stream(), WITHOUT_REPORTS.stream()).filter(each -> each.days() > 9);
    }

    /// Without Netflix and the companies that ask no puzzles, where coding gets too little time for these rules.
    static Stream<PlanCase> ofWeeksWithCoding() {
        return ofWeeks()
                .filter(each -> each.codes() && !each.company().slug().text().equals("netflix"));
    }

    /// Longer plans have no limits for categories and topics, which would leave their time unused. Where a
    /// company has reports, they decide the mix.
    static Stream<PlanCase> ofSixWeeksWithCoding() {
        return ofWeeksWithCoding().filter(each -> each.days() == 42 && !each.hasReports());
    }

    static Stream<PlanCase> ofSixWeeksForSeniorsWithoutReports() {
        return ofSixWeeksForSeniors().filter(each -> !each.hasReports());
    }

    static Stream<PlanCase> ofTwelveWeeksWithCoding() {
        return ofWeeksWithCoding().filter(each -> each.days() == 84);
    }

    static Stream<PlanCase> ofSixWeeksForSeniors() {
        return ofWeeksWithCoding().filter(each -> each.days() == 42 && each.level() == Level.SENIOR);
    }

    @ParameterizedTest
    @MethodSource("all")
    void everyDayIsFullOfThingsThatExist(PlanCase each) {
        int whole = each.plan().target().time().usual();
        // Cards don't pad a day, so the last ones, which have nothing new, can be shorter.
        assertThat(each.minutes()).isGreaterThanOrEqualTo(whole * each.size() * (each.days() == 9 ? 0.9 : 0.94));
        for (PlanDay day : each.plan().days()) {
            assertThat(day.minutes() <= whole || day.sessions().size() == 1).isTrue();
            assertThat(minutesOf(day, Kind.REVIEW)).isLessThanOrEqualTo(whole / 5);
            assertThat(minutesOf(day, Kind.CARDS)).isLessThanOrEqualTo(30);
            for (StudySession session : day.sessions()) {
                assertThat(EXERCISES.keySet().containsAll(session.items())).isTrue();
                assertThat(session.items().isEmpty()).isEqualTo(session.kind() == Kind.MOCK);
            }
        }
        List<ExerciseId> fresh = each.sessions(Kind.NEW).stream()
                .map(session -> session.items().getFirst())
                .toList();
        assertThat(fresh).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("all")
    void theFirstDayBeginsWithCodingAndHasAMediumProblemAndAStory(PlanCase each) {
        List<StudySession> first = each.plan().days().getFirst().sessions();

        assertThat(first.getFirst().round()).isEqualTo(RoundType.CODING);
        // With their lessons, a medium problem and a story take more than an hour.
        if (each.plan().target().time().usual() > 60) {
            assertThat(first)
                    .anyMatch(session -> session.kind() == Kind.NEW
                            && session.round() == RoundType.CODING
                            && exercise(session).difficulty() == Difficulty.MEDIUM);
            assertThat(first)
                    .anyMatch(session -> session.kind() == Kind.NEW && session.round() == RoundType.BEHAVIORAL);
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void aDayHasAtMostThreeNewProblemsAndTwoOfThemMediumOrHard(PlanCase each) {
        Map<Integer, List<Difficulty>> byDay = new HashMap<>();
        each.problems()
                .forEach((problem, day) ->
                        byDay.computeIfAbsent(day, _ -> new ArrayList<>()).add(problem.difficulty()));
        assertThat(byDay.values())
                .allMatch(day -> day.size() <= 3)
                .allMatch(day -> day.stream().filter(d -> d != Difficulty.EASY).count() <= 2)
                .allMatch(day -> day.stream().filter(d -> d == Difficulty.HARD).count() <= 1);
    }

    @ParameterizedTest
    @MethodSource("all")
    void cryptoAndSuffixArraysAreForThoseWhoAskForThem(PlanCase each) {
        assertThat(each.sessions(Kind.NEW).stream().map(PlanCase::exercise))
                .noneMatch(exercise -> exercise.topics().contains("suffix-array"))
                .noneMatch(exercise -> exercise.topics().contains("crypto")
                        && !each.company().typical().themes().contains("crypto"));
    }

    @ParameterizedTest
    @MethodSource("ofWeeksWithCoding")
    void topicsComeInOrder(PlanCase each) {
        List<ExerciseInfo> problems = List.copyOf(each.problems().keySet());
        for (String later : List.of("graphs", "backtracking", "trie", "dynamic-programming")) {
            assertThat(first(problems, "trees")).as(later).isLessThan(first(problems, later));
        }
        assertThat(first(problems, "heap")).isLessThanOrEqualTo(first(problems, "shortest-path"));
        assertThat(first(problems, "hash-map")).isLessThan(first(problems, "binary-search"));
        assertThat(first(problems, "binary-search")).isLessThan(first(problems, "graphs"));
    }

    private static int first(List<ExerciseInfo> problems, String topic) {
        return IntStream.range(0, problems.size())
                .filter(i -> problems.get(i).topics().contains(topic))
                .findFirst()
                .orElse(problems.size());
    }

    @ParameterizedTest
    @MethodSource("ofWeeksWithCoding")
    void whatTheCompanyAsksIsPlannedAndItsTopicsAreOpenEarly(PlanCase each) {
        Company.Favorites typical = each.company().typical();
        Map<ExerciseInfo, Integer> problems = each.problems();
        Set<Slug> wanted = new HashSet<>(each.company()
                .reported()
                .<Collection<Slug>>map(reported -> reported.tiers().getFirst())
                .orElse(typical.problems()));
        boolean hasNoHardOnes = each.level() == Level.JUNIOR || (each.level() == Level.MID && !each.hasReports());
        wanted.removeIf(slug -> hasNoHardOnes && difficulty(ExerciseId.problem(slug)) == Difficulty.HARD);
        assertThat(problems.keySet().stream().map(problem -> problem.id().slug()))
                .containsAll(wanted);
        for (String topic : typical.topics()) {
            assertThat(problems.keySet().stream().filter(p -> p.topics().contains(topic)))
                    .extracting(problems::get)
                    .as(topic)
                    .anyMatch(day -> day < each.size() * 3 / 4);
        }
    }

    private static Difficulty difficulty(ExerciseId id) {
        return exercise(id).difficulty();
    }

    /// Juniors have time for two or three designs.
    @ParameterizedTest
    @MethodSource("ofWeeks")
    void seniorsAnswerAllTypicalQuestions(PlanCase each) {
        if (each.level() != Level.JUNIOR) {
            assertThat(each.sessions(Kind.NEW).stream()
                            .map(s -> s.items().getFirst().slug()))
                    .containsAll(each.company().typical().questions());
        }
    }

    @ParameterizedTest
    @MethodSource("ofSixWeeksWithCoding")
    void problemsAreBalanced(PlanCase each) {
        Set<ExerciseInfo> problems = each.problems().keySet();
        Company.Favorites typical = each.company().typical();
        // Where a company's topics are all about graphs, 35 % would leave too few of them.
        boolean graphs =
                Set.of("uber", "linkedin").contains(each.company().slug().text());

        assertAtMost(0.2, problems, problem -> isIn(problem, Category.ARRAYS_AND_STRINGS));
        assertAtMost(graphs ? 0.55 : 0.35, problems, p -> isIn(p, Category.TREES_AND_GRAPHS));
        assertAtMost(0.75, problems, problem -> !isIn(problem, Category.TREES_AND_GRAPHS));
        for (String topic : List.of("linked-list", "bits", "geometry")) {
            if (!typical.topics().contains(topic)) {
                assertAtMost(
                        0.05,
                        problems,
                        problem -> problem.topics().getFirst().equals(topic)
                                && !typical.problems().contains(problem.id().slug()));
            }
        }
        // Juniors run out of problems about the company's topics.
        if (each.level() != Level.JUNIOR) {
            // So do plans for companies that only ask about graphs: the others are obscure.
            assertAtMost(graphs ? 0.55 : 0.4, problems, problem -> !each.isTypical(problem));
        }
    }

    private static boolean isIn(ExerciseInfo problem, Category category) {
        return problem.group().equals(category.label());
    }

    @ParameterizedTest
    @MethodSource("ofWeeksWithCoding")
    void easyProblemsOpenTopicsAndHardOnesComeLate(PlanCase each) {
        Map<ExerciseInfo, Integer> problems = each.problems();
        boolean isLong = each.days() > 42;
        // Without hard problems, 30 to 60 is a third.
        assertAtMost(
                isLong && each.level() == Level.JUNIOR ? 0.34 : 0.3,
                problems.keySet(),
                problem -> problem.difficulty() == Difficulty.EASY);
        long hardInTopTen = problems.keySet().stream()
                .filter(problem -> problem.difficulty() == Difficulty.HARD
                        && each.company().hasReportedMost(problem.id()))
                .count();
        boolean asksHardOnes = problems.keySet().stream()
                .anyMatch(problem -> problem.difficulty() == Difficulty.HARD
                        && (each.company().hasReported(problem.id())
                                || each.company().typical().names(problem.id())));
        assertAtMost(
                Math.max(0.1, (double) hardInTopTen / problems.size()),
                problems.keySet(),
                problem -> problem.difficulty() == Difficulty.HARD);
        if (each.level() == Level.JUNIOR) {
            assertThat(problems.keySet()).noneMatch(p -> p.difficulty() == Difficulty.HARD);
        }
        Map<String, Integer> easy = new HashMap<>();
        List<ExerciseInfo> before = new ArrayList<>();
        problems.forEach((problem, day) -> {
            if (problem.difficulty() == Difficulty.EASY) {
                if (!isLong) {
                    if (!each.company().hasReported(problem.id())) {
                        assertThat(easy.merge(problem.group(), 1, Integer::sum)).isLessThanOrEqualTo(3);
                    }
                    assertThat(day).isLessThan(each.size() - 6);
                }
            } else if (problem.difficulty() == Difficulty.HARD) {
                assertThat(day).isGreaterThanOrEqualTo(each.size() * (isLong || asksHardOnes ? 50 : 65) / 100);
                assertThat(before.stream().filter(other -> shareATopic(problem, other)))
                        .as(problem.name())
                        .hasSizeGreaterThanOrEqualTo(2);
            } else {
                before.add(problem);
            }
        });
    }

    private static boolean shareATopic(ExerciseInfo one, ExerciseInfo other) {
        return one.topics().stream().anyMatch(other.topics()::contains);
    }

    /// Within 5 percentage points, as the mock rounds that readiness needs come first. If there are coding rounds,
    /// juniors spend their design time on
    /// coding, and staff engineers spend some of their coding time on design and behavioral
    /// questions.
    @ParameterizedTest
    @MethodSource("ofWeeks")
    void everyRoundGetsItsShareOfTheTime(PlanCase each) {
        Map<RoundType, Integer> shares =
                new HashMap<>(SHARES.get(each.company().slug().text()));
        boolean hasDomain = shares.containsKey(RoundType.DOMAIN);
        switch (each.level()) {
            case JUNIOR -> {
                int freed = shares.getOrDefault(RoundType.DESIGN, 5) - 5;
                shares.put(RoundType.DESIGN, 5);
                shares.merge(RoundType.CODING, freed, Integer::sum);
            }
            case MID -> {
                shares.merge(RoundType.CODING, 4, Integer::sum);
                shares.merge(RoundType.DESIGN, -4, Integer::sum);
            }
            case STAFF -> {
                shares.merge(RoundType.CODING, -12, Integer::sum);
                shares.merge(RoundType.DESIGN, 8, Integer::sum);
                shares.merge(RoundType.BEHAVIORAL, 4, Integer::sum);
            }
            default -> {}
        }
        double all = each.minutes();
        shares.forEach((type, percent) -> {
            double minutes = each.minutes(session -> session.kind() != Kind.CARDS
                    && (session.round() == type
                            || type == RoundType.DESIGN && !hasDomain && session.round() == RoundType.DOMAIN));
            // The daily limits on problems and reviews leave part of the extra coding time to other rounds.
            double shortfall = type != RoundType.CODING
                    ? 5.5
                    : switch (each.level()) {
                        case JUNIOR -> 20;
                        case MID -> 6;
                        case SENIOR, STAFF -> 5.5;
                    };
            assertThat(100 * minutes / all)
                    .as(each + ", " + type.label())
                    .isBetween(percent - shortfall, percent + 5.5);
        });
    }

    @ParameterizedTest
    @MethodSource("ofWeeksWithCoding")
    void solvedProblemsComeBack(PlanCase each) {
        Map<ExerciseId, List<LocalDate>> reviews = new HashMap<>();
        for (PlanDay day : each.plan().days()) {
            for (StudySession session : day.sessions()) {
                if (session.kind() == Kind.REVIEW && session.round() == RoundType.CODING) {
                    reviews.computeIfAbsent(session.items().getFirst(), _ -> new ArrayList<>())
                            .add(day.date());
                }
            }
        }
        List<ExerciseInfo> onlyOnce = new ArrayList<>();
        each.problems().forEach((problem, day) -> {
            LocalDate solved = each.plan().days().get(day).date();
            List<LocalDate> again = reviews.getOrDefault(problem.id(), List.of());
            assertThat(again).as(problem.name()).isNotEmpty();
            assertThat(again.getFirst()).as(problem.name()).isBetween(solved.plusDays(2), solved.plusDays(6));
            if (problem.difficulty() == Difficulty.EASY) {
                assertThat(again).hasSize(1);
            } else if (day < each.size() * 45 / 100 && again.size() == 1) {
                onlyOnce.add(problem);
            } else if (day < each.size() * 45 / 100) {
                assertThat(again.get(1))
                        .isBetween(
                                again.getFirst().plusDays(7), again.getFirst().plusDays(28));
            }
        });
        // Second reviews get what first ones leave of a day's fifth. For juniors and in long plans,
        // that's little.
        if (each.level() != Level.JUNIOR && each.days() == 42) {
            long early = each.problems().entrySet().stream()
                    .filter(solved -> solved.getKey().difficulty() != Difficulty.EASY
                            && solved.getValue() < each.size() * 45 / 100)
                    .count();
            assertThat(2L * onlyOnce.size()).isLessThanOrEqualTo(early);
        }
        double minutes = each.minutes(s -> s.kind() == Kind.REVIEW && s.round() == RoundType.CODING);
        // For some staff engineers, coding gets only a third of the time.
        assertThat(100 * minutes / each.minutes()).isBetween(each.level() == Level.STAFF ? 7.0 : 10.0, 20.5);
    }

    @ParameterizedTest
    @MethodSource("ofSixWeeksForSeniorsWithoutReports")
    void wellKnownProblemsComeBeforeObscureOnes(PlanCase each) {
        Set<ExerciseInfo> problems = each.problems().keySet();
        Company.Favorites typical = each.company().typical();

        assertThat(problems.stream().map(problem -> problem.id().slug().text()))
                .contains("level-order", "grid-islands", "lru-cache", "coin-change")
                .containsAnyOf("can-finish", "course-order")
                .contains("valid-search-tree", "three-sum", "merge-intervals", "search-rotated");
        for (String topic : List.of(
                "digit-dp",
                "interval-dp",
                "bitmask-dp",
                "game-theory",
                "minimum-spanning-tree",
                "strongly-connected-components",
                "bridges",
                "bits",
                "geometry")) {
            if (!typical.topics().contains(topic)) {
                assertThat(problems)
                        .as(topic)
                        .filteredOn(problem ->
                                !typical.problems().contains(problem.id().slug()))
                        // Subsets and sets of digits can be stored as bits, but nobody has to.
                        .filteredOn(problem -> !problem.topics().contains("hash-set"))
                        .filteredOn(problem -> !problem.topics().contains("recursion"))
                        .noneMatch(problem -> problem.topics().contains(topic));
            }
        }
    }

    /// The plans that an experienced coach wrote by hand have 56 for Google and 43 for Amazon, but they allow 30
    /// minutes for a medium problem where it takes 35, and have no lessons.
    @Test
    void thereIsTimeForManyProblems() {
        Map<String, Integer> least = Map.of("google", 43, "amazon", 28);
        ofSixWeeksForSeniors()
                .forEach(each -> assertThat(each.problems().size())
                        .as(each.toString())
                        .isGreaterThanOrEqualTo(
                                each.hasReports()
                                        ? least.getOrDefault(
                                                each.company().slug().text(), 24)
                                        : 24));
        assertThat(ofSixWeeksForSeniorsWithoutReports()
                        .filter(each -> each.company().slug().text().equals("google"))
                        .flatMap(each -> each.problems().keySet().stream())
                        .map(problem -> problem.id().slug().text()))
                .contains("longest-palindromic-substring", "subsets", "word-search", "word-dictionary")
                .contains("edit-distance", "minimum-covering-window", "merge-k-lists");
    }

    @ParameterizedTest
    @MethodSource("ofSixWeeksForSeniors")
    void aPlanWithBehavioralRoundsHasTheStoriesThatEveryoneAsksFor(PlanCase each) {
        if (each.company().rounds().stream().anyMatch(round -> round.type() == RoundType.BEHAVIORAL)) {
            assertThat(each.sessions(Kind.NEW).stream()
                            .map(session -> exercise(session).id().slug().text()))
                    .contains("conflict-with-coworker", "learnt-from-failure", "greatest-impact", "why-this-mission");
        }
    }

    /// Reviews of problems, stories and designs together.
    @ParameterizedTest
    @MethodSource("ofSixWeeksForSeniors")
    void reviewsTakeAtMostAFifthOfTheTime(PlanCase each) {
        double minutes = each.minutes(session -> session.kind() == Kind.REVIEW);
        assertThat(100 * minutes / each.minutes()).isBetween(10.0, 20.0);
    }

    @ParameterizedTest
    @MethodSource("ofWeeks")
    void onlyALoopWithACodeReviewRoundGetsCodeReviewsAndThenAboutOnceAWeekOrMore(PlanCase each) {
        if (each.company().usualRounds().stream().anyMatch(round -> round.type() == RoundType.CODE_REVIEW)) {
            assertThat(each.sessions(Kind.READ)).hasSizeGreaterThanOrEqualTo(4);
        } else {
            assertThat(each.sessions(Kind.READ)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("ofWeeks")
    void nothingIsNewInTheLastFourDays(PlanCase each) {
        assertThat(each.plan().days().subList(each.size() - 4, each.size()))
                .flatMap(PlanDay::sessions)
                .noneMatch(session -> session.kind() == Kind.NEW);
    }

    @ParameterizedTest
    @MethodSource("ofWeeks")
    void mocksBeginEarlyAndRehearseEveryRound(PlanCase each) {
        Map<Integer, RoundType> mocks = new LinkedHashMap<>();
        for (int day = 0; day < each.size(); day++) {
            for (StudySession session : each.plan().days().get(day).sessions()) {
                if (session.kind() == Kind.MOCK) {
                    mocks.put(day, session.round());
                }
            }
        }
        // For debugging, Onsite has only mock rounds.
        var first = mocks.entrySet().stream()
                .filter(mock -> mock.getValue() != RoundType.DEBUGGING)
                .findFirst()
                .orElseThrow();
        assertThat(first.getKey()).isLessThan(each.size() / 3);
        assertThat(first.getValue() == RoundType.CODING).isEqualTo(each.codes());
        assertThat(mocks).doesNotContainKey(each.size() - 1);
        each.company().rounds().stream()
                .filter(round ->
                        round.phase() == LoopPhase.ONSITE && round.onlyFor().isEmpty())
                .forEach(round -> assertThat(mocks.values().stream().filter(round.type()::equals))
                        .as(round.type().label())
                        .hasSizeGreaterThanOrEqualTo(2));
        for (int day = each.size() * 5 / 6; day < each.size() - 1; day++) {
            assertThat(mocks).containsKey(day);
        }
        assertThat(each.problems().values()).allMatch(day -> day < each.size() - 4);
    }

    /// Until the last sixth, which is for mock rounds. Juniors and mid-level candidates have less time for design.
    @ParameterizedTest
    @MethodSource("ofWeeks")
    void twoDesignsAWeek(PlanCase each) {
        Map<ExerciseInfo, Integer> designs = each.first(RoundType.DESIGN);
        assertThat(designs.values().stream().findFirst().orElseThrow()).isLessThanOrEqualTo(1);
        if (each.level() != Level.JUNIOR) {
            long mocks = each.sessions(Kind.MOCK).stream()
                    .filter(s -> s.round() == RoundType.DESIGN)
                    .count();
            assertThat(designs.size() + mocks)
                    .isGreaterThanOrEqualTo(each.level() == Level.MID ? each.size() / 5 : each.size() * 2 / 6 * 5 / 6);
        }
    }

    @ParameterizedTest
    @MethodSource("ofNineDays")
    void shortPlansHaveWhatMattersMost(PlanCase each) {
        List<RoundType> mocks =
                each.sessions(Kind.MOCK).stream().map(StudySession::round).toList();
        assertThat(mocks).hasSize(2);
        assertThat(each.first(RoundType.DESIGN)).isNotEmpty();
        if (each.codes()) {
            assertThat(mocks).containsOnly(RoundType.CODING);
            Set<ExerciseInfo> problems = each.problems().keySet();
            assertThat(problems).hasSizeGreaterThanOrEqualTo(3);
            assertThat(each.first(RoundType.BEHAVIORAL)).isNotEmpty();
            if (each.hasReports()) {
                assertThat(problems).allMatch(problem -> each.company().hasReportedMost(problem.id()));
            } else {
                for (String topic : List.of("sliding-window", "trees", "graphs")) {
                    assertThat(problems)
                            .as(topic)
                            .anyMatch(problem -> problem.difficulty() == Difficulty.MEDIUM
                                    && problem.topics().contains(topic));
                }
            }
            assertThat(problems).noneMatch(problem -> problem.difficulty() == Difficulty.HARD);
        }
    }

    @ParameterizedTest
    @MethodSource("ofWeeks")
    void theLastMockRoundsAreTheWholeLoopInOrder(PlanCase each) {
        List<RoundType> loop = new LoopRequest(each.company(), each.level(), false, 0)
                .rounds().stream().map(Round::type).toList();
        assertThat(each.plan().days().subList(each.size() - 1 - loop.size(), each.size() - 1))
                .flatMap(PlanDay::sessions)
                .filteredOn(session -> session.loop().isPresent())
                .extracting(StudySession::round)
                .isEqualTo(loop);
    }

    @Test
    void everyCompanyHasItsOwnPlan() {
        Set<List<PlanDay>> plans = new HashSet<>();
        for (PlanCase each : CASES) {
            if (each.level() == Level.SENIOR) {
                assertThat(plans.add(each.plan().days())).as(each.toString()).isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("ofTwelveWeeksWithCoding")
    void longPlansKeepThirtySixtyTen(PlanCase each) {
        DifficultyCounts counts = each.plan().planned();
        double tenth = each.problems().size() / (each.level() == Level.JUNIOR ? 9.0 : 10.0);

        assertThat((double) counts.easy()).isCloseTo(3 * tenth, within(2.0));
        assertThat((double) counts.medium()).isCloseTo(6 * tenth, within(2.0));
        assertThat((double) counts.hard()).isCloseTo(each.level() == Level.JUNIOR ? 0 : tenth, within(2.0));
        if (!each.hasReports() && each.level() != Level.STAFF) {
            assertThat(each.problems().keySet())
                    .extracting(problem -> problem.id().slug().text())
                    .contains("longest-palindromic-substring");
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void problemsForMockRoundsStayUnseenUnlessHalfOfAllCompaniesAskThem(PlanCase each) {
        List<Company> all = TestContent.all().interview().companies().values().stream()
                .filter(company -> company.reported().isPresent())
                .toList();
        assertThat(each.problems().keySet())
                .filteredOn(problem -> each.company().keepsForMocks(problem.id()))
                .allMatch(problem -> 2
                                * all.stream()
                                        .filter(company -> company.hasReported(problem.id()))
                                        .count()
                        >= all.size());
    }
}
