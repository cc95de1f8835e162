package onsite.app.study.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.CompanyListProgress;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.rounds.UnfinishedMocks;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.career.application.DateLabels;
import onsite.career.application.PastInterview;
import onsite.career.application.TrackedApplication;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;

/// The view model of the Today page.
///
/// @param next empty if everything is done
/// @param why the reason for the next step; may be empty
/// @param rest such as `Day off`; empty while something is left for today
/// @param replaceable whether the candidate can pick another exercise
/// @param finishable whether the candidate can check off the next step
/// @param dates the interviews and deadlines of the next seven days
/// @param list today's steps, in order
/// @param summary such as `2 of 4 done, 1 h 20 min left`
/// @param adjustable whether the candidate can say how much time they have today
/// @param lesson the address of the lesson to read before the next step
/// @param tomorrow a sentence on tomorrow's plan; empty if nothing is planned
/// @param countdown empty without a plan
/// @param mocks those that the candidate can pick up again
/// @param afterward a real interview to ask about
/// @param undated an application whose next stage has no date yet
/// @param unfinished exercises that the candidate tried but didn't solve, and that aren't on the list
/// @param assigned a group's assignments; may be empty
public record TodayView(
        Optional<Recommendation> next,
        String why,
        String rest,
        boolean replaceable,
        boolean finishable,
        UpcomingDates dates,
        List<Row> list,
        String summary,
        boolean adjustable,
        boolean offersPlacement,
        Optional<String> lesson,
        String tomorrow,
        Optional<Countdown> countdown,
        List<UnfinishedMocks.Entry> mocks,
        Optional<PastInterview> afterward,
        Optional<TrackedApplication> undated,
        boolean hasHadPlan,
        WeeklyPracticeChart week,
        List<Link> unfinished,
        Optional<ProblemListProgress> problems,
        Html assigned) {
    /// The times that the candidate can choose for the rest of the day.
    public static final List<Integer> MINUTES = List.of(10, 20, 30, 45, 60, 90, 120, 180);

    public TodayView {
        list = List.copyOf(list);
        unfinished = List.copyOf(unfinished);
    }

    /// @param state `done`, `now` or empty
    /// @param address may be empty
    public record Row(String state, String address, String name, String note, String time, boolean isOpenLesson) {}

    public record Link(String address, String name, String note) {}

    /// @param assumed what Onsite had to guess; may be empty
    /// @param problems the lists of the next companies
    /// @param day the current day of the plan, from 1
    public record Countdown(
            int left,
            UpcomingInterview next,

            String assumed,
            List<CompanyListProgress> problems,
            int day,
            int days,
            List<UpcomingInterview> later) {

        public String until() {
            return (left == 1 ? "day " : "days ") + next.countdownWords();
        }

        /// Such as `Phone screen on Saturday, January 9`.
        public String when() {
            if (!next.hasDate()) {
                return next.phase().map(LoopPhase::label).orElse("Interview") + ", no date yet";
            }
            return next.phase().map(phase -> phase.label() + " on ").orElse("") + DateLabels.full(next.date());
        }

        /// Such as `Then Stripe on May 25`.
        public static String then(UpcomingInterview interview) {
            String name = interview
                    .company()
                    .map(company -> interview.phase().isEmpty() ? company.name() : interview.name())
                    .orElse("another interview");
            return "Then " + name
                    + (interview.hasDate() ? " on " + PlanView.date(interview.date(), "MMMM d") : ", no date yet");
        }

        public boolean needsStories() {
            return Stream.concat(Stream.of(next), later.stream())
                    .flatMap(each -> each.rounds().stream())
                    .anyMatch(Round::asksForStories);
        }
    }
}
