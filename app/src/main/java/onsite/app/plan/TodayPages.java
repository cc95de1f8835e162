package onsite.app.plan;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.desk.PerPerson;
import onsite.app.desk.Visit;
import onsite.app.plan.TodaysList.Line;
import onsite.app.practice.DayOfPractice;
import onsite.app.practice.Exercises;
import onsite.app.practice.NextStep;
import onsite.app.practice.Remembered;
import onsite.app.store.DayList.Step;
import onsite.app.store.Kind;
import onsite.app.store.StoredTarget;
import onsite.app.text.Words;
import onsite.app.web.Chrome;
import onsite.app.web.Html;
import onsite.app.web.Routes;
import onsite.career.application.Dates;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;

/// Routes for the Today page: the next step, today's list, and the days left.
public final class TodayPages implements Routes {
    private static final String PATH = "/today";
    private static final int UNFINISHED = 3;

    private final House house;
    private final PerPerson<Planning> plans;
    private final PerPerson<TodaysList> lists;
    private final Function<Context, Html> assigned;
    private final Executor whenJudgeIsOpen;

    /// Generated tests stay on disk, so each problem is prepared only once.
    private final PerPerson<Set<ExerciseId>> prepared = new PerPerson<>(_ -> ConcurrentHashMap.newKeySet());

    /// @param assigned renders a group's assignments
    /// @param whenJudgeIsOpen defers a task until the judge has started, because starting it would slow the first page
    public TodayPages(
            House house,
            PerPerson<Planning> plans,
            PerPerson<TodaysList> lists,
            Function<Context, Html> assigned,
            Executor whenJudgeIsOpen) {
        this.assigned = assigned;
        this.whenJudgeIsOpen = whenJudgeIsOpen;
        this.house = house;
        this.plans = plans;
        this.lists = lists;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::show);
        routes.post(PATH + "/another", context -> change(context, TodaysList::pickAnother));
        routes.post(PATH + "/finished", context -> change(context, TodaysList::finishNext));
    }

    private void change(Context context, Consumer<TodaysList> change) {
        change.accept(lists.of(house.visit(context)));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        LocalDate today = plans.of(visit).today();
        Optional<StoredTarget> target = visit.journal().entries(Kind.TARGET).only();
        // Done first: after a server start, this doesn't have to wait for the practice history.
        List<Line> followUps = lists.of(visit).followUps();
        Remembered remembered = visit.practice().now();
        List<Line> practice = lists.of(visit).lines();
        List<Line> lines = Stream.concat(practice.stream(), followUps.stream()).toList();
        Optional<NextStep> next = visit.next().now();
        Optional<Step> now = lines.stream()
                .filter(line -> !line.done())
                .map(Line::step)
                .findFirst()
                .filter(step -> next.map(NextStep::address).equals(Optional.of(step.address())));
        Optional<Step> own = now.filter(step -> !step.kind().equals(TodaysList.FOLLOW_UP));
        String rest = practice.isEmpty() && target.isPresent() ? "Day off" : "All done";
        var view = new TodayView(
                next,
                now.map(plans.of(visit).reasons(target)::of).orElse(""),
                next.filter(NextStep::listed).isPresent() ? "" : rest,
                own.filter(step -> !step.kind().equals(Suggestions.CARDS))
                        .filter(step -> !step.exercises().isEmpty())
                        .isPresent(),
                own.filter(step -> step.exercises().isEmpty()).isPresent(),
                lists.of(visit).fixed().withinAWeek(),
                lines.stream()
                        .map(line -> row(visit, line, now, remembered, today))
                        .toList(),
                summary(lines),
                target.map(there -> tomorrow(visit, there, today)).orElse(""),
                target.filter(there -> there.date().isAfter(today)).map(there -> countdown(visit, there, today)),
                target.filter(there -> there.date().equals(today)).isPresent(),
                WeekView.of(remembered, target, today),
                unfinished(visit, remembered, lines),
                target.flatMap(plans.of(visit)::progress),
                assigned.apply(context));
        house.show(context, "plan/today", "Today", Chrome.Section.TODAY, view);
        prepare(visit, practice);
    }

    /// Generates the tests of today's remaining problems in advance.
    private void prepare(Visit visit, List<Line> lines) {
        Set<ExerciseId> known = prepared.of(visit);
        List<ExerciseId> problems = lines.stream()
                .filter(line -> !line.done())
                .flatMap(line -> line.step().ids().stream())
                .filter(id -> id.is(ExerciseId.PROBLEM) && !known.contains(id))
                .toList();
        if (known.addAll(problems)) {
            Language language = visit.usualLanguage().orElse(Language.JAVA);
            for (ExerciseId problem : problems.reversed()) { // the judge starts with the newest
                whenJudgeIsOpen.execute(() -> house.submissions().prepare(problem, language));
            }
        }
    }

    private List<TodayView.Link> unfinished(Visit visit, Remembered remembered, List<Line> lines) {
        return remembered.unsolved().entrySet().stream()
                .filter(tried ->
                        lines.stream().noneMatch(line -> line.step().ids().contains(tried.getKey())))
                .sorted(Map.Entry.comparingByKey())
                .flatMap(tried -> visit.practice().exercises().find(tried.getKey()).stream()
                        .map(exercise -> new TodayView.Link(
                                Exercises.address(exercise.id()),
                                exercise.name(),
                                Words.count(tried.getValue(), "try", "tries"))))
                .limit(UNFINISHED)
                .toList();
    }

    private Optional<Exercise> exercise(Visit visit, Step step) {
        return step.ids().stream().findFirst().flatMap(visit.practice().exercises()::find);
    }

    private TodayView.Row row(Visit visit, Line line, Optional<Step> next, Remembered remembered, LocalDate today) {
        Step step = line.step();
        return new TodayView.Row(
                line.done() ? "done" : next.filter(step::equals).isPresent() ? "now" : "",
                step.address(),
                step.title(),
                line.isCards()
                        ? line.done() ? cards(remembered.on(today)) : ""
                        : exercise(visit, step)
                                .map(visit.practice().exercises()::label)
                                .orElseGet(() -> lists.of(visit).urgency(step)),
                Words.minutes(step.minutes()));
    }

    private static String cards(DayOfPractice day) {
        if (day.reviews() == 0) {
            return "None due";
        }
        return day.recalled() == 0 ? "" : day.recalled() + " remembered";
    }


    private static String summary(List<Line> lines) {
        int left = lines.stream()
                .filter(line -> !line.done())
                .mapToInt(line -> line.step().minutes())
                .sum();
        long done = lines.stream().filter(Line::done).count();
        if (done == 0) {
            return Words.minutes(left);
        }
        return done + " of " + lines.size() + " done" + (left == 0 ? "" : ", " + Words.minutes(left) + " left");
    }

    private String tomorrow(Visit visit, StoredTarget target, LocalDate today) {
        List<String> titles = lists.of(visit).planned(target, today.plusDays(1)).stream()
                .map(Step::title)
                .toList();
        return switch (titles.size()) {
            case 0 -> "";
            case 1 -> "Tomorrow: " + titles.getFirst() + ".";
            case 2 -> "Tomorrow: " + String.join(" and ", titles) + ".";
            default ->
                "Tomorrow: "
                        + titles.stream().limit(titles.size() - 1L).collect(Collectors.joining(", "))
                        + ", and "
                        + titles.getLast()
                        + ".";
        };
    }

    private TodayView.Countdown countdown(Visit visit, StoredTarget target, LocalDate today) {
        int left = (int) ChronoUnit.DAYS.between(today, target.date());
        int days = (int) ChronoUnit.DAYS.between(target.startedOn(), target.date());
        return new TodayView.Countdown(
                left,
                (left == 1 ? "day to " : "days to ")
                        + plans.of(visit).company(target).orElse("your interview"),
                Dates.full(target.date()),
                Math.clamp(days - left + 1, 1, Math.max(days, 1)),
                Math.max(days, 1));
    }
}
