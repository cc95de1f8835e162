package onsite.app.study.plan;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.PlanOutcome;
import onsite.coach.plan.PlanProgress;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.text.HumanFormat;

/// The view model of the Plan page.
///
/// @param adding the form for an exercise from another site
/// @param outcome empty before a target is set
/// @param today the list that the Today page shows
/// @param topics names by id
/// @param interviews those that the plan is for, in order
public record PlanView(
        InterviewTargetForm form,
        Form adding,
        Optional<PlanOutcome> outcome,
        Checklist today,
        ExerciseRegistry exercises,
        List<CustomExercise> own,
        Map<String, String> topics,
        List<UpcomingInterview> interviews,
        List<UpcomingInterview> unplanned,
        UpcomingDates dates,
        RecommendationReasons reasons,
        Optional<ProblemListProgress> list) {

    /// Such as `Google: 84 days until your onsite on May 25, 2026`.
    public static String heading(Plan plan, UpcomingInterview interview) {
        LocalDate date = interview.date();
        String company = interview.company().map(Company::name).orElse("A typical company");
        String days = HumanFormat.count(ChronoUnit.DAYS.between(plan.from(), date), "day");
        String noun = interview.phase().map(LoopPhase::noun).orElse("interview");
        return interview.hasDate()
                ? "%s: %s until your %s on %s".formatted(company, days, noun, date(date, "MMMM d, uuuu"))
                : "%s: %s to get ready. Your %s has no date yet".formatted(company, days, noun);
    }

    /// Whether it goes on for over three weeks without any day off.
    public static boolean lacksRest(Plan plan) {
        return plan.target().daysOff().isEmpty()
                && plan.target().datesOff().isEmpty()
                && plan.days().size() > 21;
    }

    /// The plan's summary, as label-value pairs.
    public static Map<String, String> facts(Plan plan) {
        PlanProgress standing = plan.standing();
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(
                "Time left",
                HumanFormat.count(plan.days().size(), "study day") + ", " + HumanFormat.minutes(plan.minutes()));
        String problems = Stream.of(plan.planned().words().split(", ", -1))
                .filter(count -> !count.startsWith("0 "))
                .collect(Collectors.joining(", "));
        if (!problems.isEmpty()) {
            facts.put("Planned problems", problems);
        }
        if (standing.studyDays() > 0) {
            facts.put("Goal before today", fact(standing.expectedMinutes(), standing.expectedExercises()));
            facts.put("Done before today", fact(standing.actualMinutes(), standing.actualExercises()));
        }
        return facts;
    }

    private static String fact(int minutes, int problems) {
        if (problems == 0) {
            return minutes == 0 ? "Nothing yet" : HumanFormat.minutes(minutes);
        }
        return HumanFormat.minutes(minutes) + ", " + HumanFormat.count(problems, "problem");
    }

    /// Study days by the Monday of their week.
    public static SortedMap<LocalDate, List<PlanDay>> weeks(Plan plan) {
        var monday = TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY);
        return plan.days().stream()
                .collect(Collectors.groupingBy(day -> day.date().with(monday), TreeMap::new, Collectors.toList()));
    }

    /// Such as `Next week` or `Week of Jan 4`.
    public static String week(Plan plan, LocalDate monday) {
        if (!monday.isAfter(plan.from())) {
            return "This week";
        }
        return monday.minusWeeks(1).isAfter(plan.from()) ? "Week of " + date(monday, "MMM d") : "Next week";
    }

    /// Such as `Foundations, Practice`.
    public static String phases(List<PlanDay> week) {
        return week.stream().map(day -> day.phase().label()).distinct().collect(Collectors.joining(", "));
    }

    public Checklist checklist(Plan plan, PlanDay day) {
        if (day.date().equals(plan.from())) {
            return today;
        }
        return Checklist.of(day, plan.target().time().on(day.date()));
    }

    /// The reasons for the steps that are still open.
    public PlanReasons why(Plan plan) {
        List<Step> open = plan.days().stream()
                .flatMap(day -> checklist(plan, day).lines().stream())
                .filter(line -> !line.done())
                .map(Checklist.Line::step)
                .toList();
        return new PlanReasons(open, reasons);
    }

    /// How an exercise went the last time, if this is the day on which the plan brings it back; may be empty.
    public String lastTime(Plan plan, PlanDay day, Step step) {
        Predicate<ExerciseId> comesBackEarlier = id -> plan.days().stream()
                .takeWhile(each -> each.date().isBefore(day.date()))
                .flatMap(each -> each.sessions().stream())
                .anyMatch(session -> session.items().contains(id));
        return Optional.of(step)
                .filter(RecommendationReasons::isRepeat)
                .flatMap(PlanSteps::exercise)
                .filter(comesBackEarlier.negate())
                .map(id -> reasons.lastTime(id, day.date()))
                .orElse("");
    }

    public boolean offersPlacement() {
        return reasons.followsPaths();
    }

    public String kind(Step step) {
        if (!step.kind().equals(StudySession.Kind.NEW.id())) {
            return PlanSteps.repetition(step).orElse(""); // the title says the rest
        }
        return step.ids().stream()
                .findFirst()
                .flatMap(exercises::find)
                .map(exercises::label)
                .orElse("");
    }

    /// @param pattern such as `MMM d`
    public static String date(LocalDate date, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.US).format(date);
    }
}
