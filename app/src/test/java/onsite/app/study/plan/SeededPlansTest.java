package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.coach.loop.RoundKind;
import onsite.coach.plan.StudySession;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What holds for the plans of 30 random candidates. [SeededPlan#text] prints one.
@Tag("slow")
class SeededPlansTest {
    private static final List<SeededPlan> PLANS = new ArrayList<>();

    @BeforeAll
    static void plan(@TempDir Path folder) {
        if (PLANS.isEmpty()) {
            IntStream.range(0, 30).forEach(seed -> PLANS.add(SeededPlan.of(seed, folder)));
        }
    }

    static List<SeededPlan> plans() {
        return PLANS;
    }

    @ParameterizedTest
    @MethodSource("plans")
    void noDayExceedsItsHoursExceptForASingleStepThatSaysSo(SeededPlan each) {
        int hours = each.plan().target().time().usual();
        each.days().forEach((date, list) -> {
            int shown = list.lines().stream()
                    .mapToInt(line -> line.step().minutes())
                    .sum();
            assertThat(each.plan().on(date).orElseThrow().minutes())
                    .as("%s, %s in the calendar", each, date)
                    .isLessThanOrEqualTo(shown + 1);
            assertThat(list.summary().contains("That's over your"))
                    .as("%s, %s", each, date)
                    .isEqualTo(shown > hours);
            if (shown > hours) {
                assertThat(list.lines()).as("%s, %s", each, date).hasSize(1);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("plans")
    void exercisesAndRoundsShowTheirRealMinutes(SeededPlan each) {
        for (StudySession session : each.sessions()) {
            if (session.kind() == StudySession.Kind.NEW) {
                assertThat(session.minutes())
                        .isEqualTo(PlanCase.exercise(session).minutes());
            } else if (session.kind() == StudySession.Kind.MOCK) {
                assertThat(each.interviews())
                        .as("%s, %s", each, session.title())
                        .flatMap(interview -> interview.company().orElseThrow().rounds())
                        .anyMatch(round -> round.type() == session.round() && round.minutes() == session.minutes());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("plans")
    void aLessonAndSomePracticeComeBeforeTheFirstMockRoundOfEachType(SeededPlan each) {
        Map<RoundType, String> lessons = Map.of(
                RoundType.CODING,
                "coding-round",
                RoundType.DESIGN,
                "design-round",
                RoundType.BEHAVIORAL,
                "telling-a-story",
                RoundType.PROJECT,
                "project-deep-dive");
        Set<String> read = new HashSet<>();
        Set<RoundType> practiced = new HashSet<>();
        for (StudySession session : each.sessions()) {
            switch (session.kind()) {
                case LESSON ->
                    assertThat(read.add(session.items().getFirst().slug().text()))
                            .as("%s, %s once", each, session.title())
                            .isTrue();
                case NEW -> practiced.add(session.round());
                case MOCK -> {
                    assertThat(practiced).as("%s, %s", each, session.title()).contains(session.round());
                    Optional.ofNullable(lessons.get(session.round()))
                            .ifPresent(lesson -> assertThat(read)
                                    .as("%s, %s", each, session.title())
                                    .contains(lesson));
                }
                default -> {}
            }
        }
    }

    @ParameterizedTest
    @MethodSource("plans")
    void eachInterviewGetsTheMockRoundsThatReadinessNeedsOrASentenceAboutThem(SeededPlan each) {
        for (UpcomingInterview interview : each.interviews()) {
            for (Round round : interview.rounds()) {
                RoundKind kind = RoundKind.of(round);
                long lacking = RoundReadiness.of(kind, "", List.of(), false, 0).needed()
                        - each.sessionsBefore(interview.date()).stream()
                                .filter(session -> session.kind() == StudySession.Kind.MOCK
                                        && session.round() == round.type()
                                        && session.isAssessment() == round.isAssessment())
                                .count();
                if (lacking > 0) {
                    assertThat(each.plan().gaveWay())
                            .as("%s", each)
                            .anyMatch(sentence -> sentence.contains(PlanView.date(interview.date(), "MMMM d,"))
                                    && sentence.contains(kind.label() + " (" + lacking + ")"));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("plans")
    void aLessonComesBeforeTheProblemsThatItSolvesAndBeforeKatasAndAssessments(SeededPlan each) {
        Map<ExerciseId, Set<String>> teaching = new HashMap<>();
        for (LearningPath path : LessonCatalog.of(TestContent.all()).paths()) {
            Stream.concat(path.lesson().examples().stream(), path.problems().stream())
                    .forEach(id ->
                            teaching.computeIfAbsent(id, _ -> new HashSet<>()).add(path.slug()));
        }
        Map<String, String> ofTopics = Map.of("trie", "tries", "heap", "heaps", "sliding-window", "sliding-window");
        Set<String> read = new HashSet<>();
        for (StudySession session : each.sessions()) {
            String what = each + ", " + session.title();
            if (session.kind() == StudySession.Kind.LESSON) {
                read.add(session.items().getFirst().slug().text());
            } else if (session.isAssessment()) {
                assertThat(read).as(what).contains("online-assessment");
            } else if (session.kind() == StudySession.Kind.NEW) {
                ExerciseInfo exercise = PlanCase.exercise(session);
                if (teaching.containsKey(exercise.id())) {
                    assertThat(read).as(what).containsAnyElementsOf(teaching.get(exercise.id()));
                } else if (exercise.id().is("kata")) {
                    assertThat(read).as(what).contains("races-and-deadlocks");
                } else if (exercise.id().is(ExerciseId.PROBLEM)
                        && ofTopics.containsKey(exercise.topics().getFirst())) {
                    assertThat(read)
                            .as(what)
                            .contains(ofTopics.get(exercise.topics().getFirst()));
                }
            }
        }
    }
}
