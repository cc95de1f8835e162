package onsite.app.study.plan;

import static onsite.app.study.plan.PlanCase.EXERCISES;
import static onsite.app.study.plan.PlanCase.assertAtMost;
import static onsite.app.study.plan.PlanCase.minutesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.coach.mock.LoopRequest;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.ReportedProblems;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plans for particular candidates, with the real content. [PlanRulesTest] has the rules that all plans follow.
@Tag("slow")
class PlanScenariosTest {
    @Test
    void theSameInterviewCannotBePlannedTwice(@TempDir Path folder) {
        var once = PlanCase.target(new Slug("amazon"), Level.SENIOR, 21, 120, Optional.empty());
        var moved = new StoredInterviewTarget.Interview(
                once.company(), once.date(), Optional.of(once.date().minusDays(1)), Optional.empty());
        var twice = once.with(moved, Stream.of(once.interview()), once.startedOn(), once.at());

        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            assertThatThrownBy(() -> PlanCase.planning(TestContent.all(), store).checked(twice))
                    .hasMessageContaining("You already have that interview on that day.");
        }
    }

    /// Whatever the gap between them, and however short the days.
    @ParameterizedTest
    @CsvSource({"7, 120", "1, 120", "3, 240", "7, 60", "40, 90", "7, 30"})
    void eachOfTwoInterviewsHasItsLoopOrASentenceAboutIt(int gap, int minutes, @TempDir Path folder) {
        var amazon = PlanCase.target(new Slug("amazon"), Level.SENIOR, 21, minutes, Optional.empty());
        var stripe = new StoredInterviewTarget.Interview(
                Optional.of(new Slug("stripe")), amazon.date().plusDays(gap), Optional.empty(), Optional.empty());
        PlanCase both = PlanCase.of(
                        folder,
                        List.of(amazon.with(stripe, Stream.of(amazon.interview()), amazon.startedOn(), amazon.at())
                                .asOf(amazon.startedOn())))
                .getFirst();

        for (var interview : both.plan().target().interviews()) {
            Company company = interview.company().orElseThrow();
            boolean isLeftOut =
                    both.plan().gaveWay().stream().anyMatch(it -> it.contains("loop for " + company.name()));
            assertThat(isLeftOut && minutes >= 90).isFalse();
            assertThat(both.plan().days())
                    .noneMatch(day -> day.date().equals(interview.date()))
                    .filteredOn(day -> day.date().isBefore(interview.date()))
                    .flatMap(PlanDay::sessions)
                    .filteredOn(session -> session.loop().equals(Optional.of(company.slug())))
                    .hasSize(
                            isLeftOut
                                    ? 0
                                    : new LoopRequest(company, Level.SENIOR, false, 0)
                                            .rounds()
                                            .size());
        }
        assertThat(both.sessions(Kind.NEW)).extracting(StudySession::items).doesNotHaveDuplicates();
        assertThat(both.plan().days())
                .allMatch(day -> (day.minutes() <= minutes || day.sessions().size() == 1)
                        && minutesOf(day, Kind.REVIEW) <= minutes / 4);
    }

    private static PlanCase google(Path folder, int days, int minutes, Optional<String> list) {
        return PlanCase.of(folder, List.of(PlanCase.target(new Slug("google"), Level.SENIOR, days, minutes, list)))
                .getFirst();
    }

    @Test
    void everyProblemIsPlannedIfTheHoursAllowIt(@TempDir Path folder) {
        assertThat(google(folder, 84, 180, Optional.empty()).problems()).hasSizeGreaterThanOrEqualTo(140);
        PlanCase halfAYear = google(folder, 183, 300, Optional.empty());
        assertThat(halfAYear.problems().keySet())
                .containsAll(EXERCISES.values().stream()
                        .filter(each -> each.id().is(ExerciseId.PROBLEM))
                        .filter(each -> !halfAYear.company().keepsForMocks(each.id()))
                        .toList());
    }

    @Test
    void anHourADayIsNotSpentWaitingForSecondReviews(@TempDir Path folder) {
        assertThat(google(folder, 42, 60, Optional.empty()).problems()).hasSizeGreaterThanOrEqualTo(18);
    }

    @Test
    void aListComesBeforeOtherProblemsAndWhatIsLeftOutIsSaid(@TempDir Path folder) {
        CuratedProblemList list = CuratedProblemList.named(
                        CuratedProblemList.read(TestContent.all().root()), "NeetCode 150")
                .orElseThrow();
        PlanCase enough = google(folder, 84, 240, Optional.of(list.id()));
        PlanCase brief = google(folder, 28, 120, Optional.of(list.id()));

        assertThat(enough.problems().keySet())
                .containsAll(EXERCISES.values().stream().filter(list::has).toList());
        assertThat(enough.plan().gaveWay()).noneMatch(sentence -> sentence.contains("your list"));
        assertThat(brief.problems().keySet()).allMatch(list::has);
        assertThat(brief.plan().gaveWay()).anyMatch(sentence -> sentence.contains("problems on your list"));
    }

    @ParameterizedTest
    @CsvSource({"meta, MID", "uber, SENIOR"})
    void fourWeeksGoToReportedProblemsAndLittleToReviews(String company, Level level, @TempDir Path folder) {
        PlanCase month = PlanCase.of(
                        folder, List.of(PlanCase.target(new Slug(company), level, 28, 120, Optional.empty())))
                .getFirst();
        ReportedProblems reported = month.company().reported().orElseThrow();

        assertThat(reported.keptForMocks()).hasSizeGreaterThanOrEqualTo(6);
        assertThat(month.problems().keySet())
                .extracting(problem -> problem.id().slug())
                .containsAll(reported.tiers().getFirst());
        assertAtMost(0.2, month.problems().keySet(), problem -> !month.company().hasReported(problem.id()));
        assertThat(month.plan().days())
                .filteredOn(day -> minutesOf(day, Kind.REVIEW) + minutesOf(day, Kind.CARDS) > 30)
                .hasSizeLessThanOrEqualTo(month.size() / 10);
    }
}
