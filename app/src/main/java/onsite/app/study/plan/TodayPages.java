package onsite.app.study.plan;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.CompanyListProgress;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.rounds.UnfinishedMocks;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.app.study.plan.Checklist.Line;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.career.application.PastInterview;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.plan.Plan;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Round;
import onsite.exercise.text.HumanFormat;

/// Routes for the Today page: the next step, today's list, and the days left.
public final class TodayPages implements Routes {
    private static final String PATH = "/today";
    private static final int UNFINISHED = 3;
    private static final int LISTS = 4;

    /// Today offers the placement until they've solved this many problems. The plan always does.
    private static final int PLACEMENT_UNTIL = 6;

    private final AppContext app;
    private final PerPersonCache<StudyPlanService> plans;
    private final PerPersonCache<TodaysList> lists;
    private final Function<Context, Html> assigned;
    private final Executor whenJudgeIsOpen;

    /// Generated tests stay on disk, so each problem is prepared only once.
    private final PerPersonCache<Set<ExerciseId>> prepared = new PerPersonCache<>(_ -> ConcurrentHashMap.newKeySet());

    /// @param assigned renders a group's assignments
    /// @param whenJudgeIsOpen defers a task until the judge has started, because starting it would slow the first
    ///     page
    public TodayPages(
            AppContext app,
            PerPersonCache<StudyPlanService> plans,
            PerPersonCache<TodaysList> lists,
            Function<Context, Html> assigned,
            Executor whenJudgeIsOpen) {
        this.assigned = assigned;
        this.whenJudgeIsOpen = whenJudgeIsOpen;
        this.app = app;
        this.plans = plans;
        this.lists = lists;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.overview(this::show));
        routes.post(PATH + "/another", context -> change(context, TodaysList::pickAnother));
        routes.post(PATH + "/time", this::fitInto);
        routes.post(PATH + "/finished", context -> change(context, TodaysList::finishNext));
    }

    private void change(Context context, Consumer<TodaysList> change) {
        change.accept(lists.of(app.user(context)));
        context.redirect(PATH, HttpStatus.SEE_OTHER);
    }

    private void fitInto(Context context) {
        int minutes = FormParams.integer(context, "minutes");
        if (!TodayView.MINUTES.contains(minutes)) {
            throw Refusals.invalid("No such time", "Choose one of the times on the Today page.");
        }
        change(context, list -> list.fitInto(minutes));
    }

    private void show(UserContext user, Context context) {
        LocalDate today = plans.of(user).today();
        Optional<StoredInterviewTarget> target = user.target();
        // Done first: after a server start, this doesn't have to wait for the practice history.
        List<Line> followUps = lists.of(user).followUps();
        PracticeSnapshot remembered = user.practice().now();
        List<Line> practice = lists.of(user).lines();
        List<Line> lines = Stream.concat(practice.stream(), followUps.stream()).toList();
        Optional<Recommendation> next = user.next().now();
        Optional<Step> now = lines.stream()
                .filter(line -> !line.done())
                .map(Line::step)
                .findFirst()
                .filter(step -> next.map(Recommendation::address).equals(Optional.of(step.address())));
        Optional<Step> own = now.filter(step -> !step.kind().equals(TodaysList.FOLLOW_UP));
        String rest = practice.isEmpty() && target.isPresent() ? "Day off" : "All done";
        boolean isStudyDay = target.filter(there -> there.date().isAfter(today) && !there.isOff(today))
                .isPresent();
        boolean offersPlacement =
                target.filter(StoredInterviewTarget::followsPaths).isPresent()
                        && remembered.all(ExerciseId.PROBLEM).size() < PLACEMENT_UNTIL;
        Checklist checklist = lists.of(user).checklist();
        boolean replaceable = own.filter(step -> !step.kind().equals(PracticeSuggester.CARDS))
                .filter(step -> !step.exercises().isEmpty())
                .isPresent();
        List<TodayView.Row> list = checklist.lines().stream()
                .map(line -> row(user, line, now, remembered))
                .toList();
        Optional<TodayView.Countdown> countdown = target.map(there -> there.asOf(today.plusDays(1)))
                .filter(there -> there.date().isAfter(today))
                .map(there -> countdown(user, there, today));
        var view = new TodayView(
                next,
                now.map(plans.of(user).reasons(target, user.journal())::of).orElse(""),
                next.filter(Recommendation::listed).isPresent() ? "" : rest,
                replaceable,
                own.filter(step -> step.exercises().isEmpty()).isPresent(),
                lists.of(user).fixed().withinAWeek(),
                list,
                checklist.summary(),
                isStudyDay,
                offersPlacement,
                now.flatMap(step ->
                        checklist.lessonFirst().map(Step::address).filter(lesson -> !lesson.equals(step.address()))),
                target.map(there -> tomorrow(user, there, today)).orElse(""),
                countdown,
                new UnfinishedMocks(user.practice().rounds())
                        .list(app.now()).stream().limit(UNFINISHED).toList(),
                latest(user, each -> each.awaitsReport(LocalDateTime.ofInstant(app.now(), app.zone()))),
                latest(user, each -> each.awaitsNextDate(app.today())).map(PastInterview::application),
                target.isPresent(),
                WeeklyPracticeChart.of(user.practice(), today),
                unfinished(user, remembered, lines),
                target.flatMap(plans.of(user)::progress),
                assigned.apply(context));
        app.show(context, "study/plan/today", "Today", Section.TODAY, view);
        prepare(user, practice);
    }

    /// Generates the tests of today's remaining problems in advance.
    private void prepare(UserContext user, List<Line> lines) {
        Set<ExerciseId> known = prepared.of(user);
        List<ExerciseId> problems = lines.stream()
                .filter(line -> !line.done())
                .flatMap(line -> line.step().ids().stream())
                .filter(id -> id.is(ExerciseId.PROBLEM) && !known.contains(id))
                .toList();
        if (known.addAll(problems)) {
            Language language = user.usualLanguage().orElse(Language.JAVA);
            for (ExerciseId problem : problems.reversed()) { // the judge starts with the newest
                whenJudgeIsOpen.execute(() -> app.submissions().prepare(problem, language));
            }
        }
    }

    private List<TodayView.Link> unfinished(UserContext user, PracticeSnapshot remembered, List<Line> lines) {
        return remembered.unsolved().entrySet().stream()
                .filter(tried ->
                        lines.stream().noneMatch(line -> line.step().ids().contains(tried.getKey())))
                .sorted(Map.Entry.comparingByKey())
                .flatMap(tried -> user.exercises().find(tried.getKey()).stream()
                        .map(exercise -> new TodayView.Link(
                                ExerciseRegistry.address(exercise.id()),
                                exercise.name(),
                                HumanFormat.count(tried.getValue(), "try", "tries"))))
                .limit(UNFINISHED)
                .toList();
    }

    private Optional<ExerciseInfo> exercise(UserContext user, Step step) {
        return step.ids().stream().findFirst().flatMap(user.exercises()::find);
    }

    private TodayView.Row row(UserContext user, Line line, Optional<Step> next, PracticeSnapshot remembered) {
        Step step = line.step();
        String state = "";
        if (line.done()) {
            state = "done";
        } else if (next.equals(Optional.of(step))) {
            state = "now";
        }
        String note = "";
        Optional<HelpUsed> help = PlanSteps.exercise(step)
                .flatMap(remembered::of)
                .map(ExerciseReviewState::help)
                .filter(used -> line.done() && used != HelpUsed.NONE);
        if (help.isPresent()) {
            note = "Solved " + help.get().words();
        } else if (PlanSteps.repetition(step).isPresent()) {
            note = PlanSteps.repetition(step).get();
        } else if (!line.isCards()) {
            note = exercise(user, step)
                    .map(user.exercises()::label)
                    .orElseGet(() -> lists.of(user).urgency(step));
        } else {
            DueCardQueue cards = lists.of(user).suggestions().queue(remembered);
            note = line.done() || cards.done() > 0 ? cards.tally() : "";
        }
        return new TodayView.Row(state, step.address(), step.title(), note, line.time(), line.isOpenLesson());
    }

    private String tomorrow(UserContext user, StoredInterviewTarget target, LocalDate today) {
        if (!(lists.of(user).outline(target) instanceof Plan plan)) {
            return "";
        }
        List<String> titles = plan.on(today.plusDays(1)).stream()
                .flatMap(day -> day.sessions().stream())
                .filter(session -> session.kind() != StudySession.Kind.LESSON)
                .map(session -> session.kind() == StudySession.Kind.CARDS ? "cards" : session.title())
                .toList();
        return switch (titles.size()) {
            case 0 -> "";
            case 1, 2 -> "Tomorrow: " + String.join(" and ", titles) + ".";
            default ->
                "Tomorrow: "
                        + titles.stream().limit(titles.size() - 1L).collect(Collectors.joining(", "))
                        + ", and "
                        + titles.getLast()
                        + ".";
        };
    }

    private TodayView.Countdown countdown(UserContext user, StoredInterviewTarget target, LocalDate today) {
        int left = (int) ChronoUnit.DAYS.between(today, target.date());
        int days = Math.max(1, (int) ChronoUnit.DAYS.between(target.startedOn(), target.date()));
        List<UpcomingInterview> ahead = plans.of(user).interviews(target);
        UpcomingInterview next = ahead.getFirst();
        return new TodayView.Countdown(
                left,
                next,
                assumed(user, next),
                ahead.stream()
                        .flatMap(each -> each.company().stream())
                        .collect(Collectors.toMap(Company::slug, each -> each, (first, _) -> first, LinkedHashMap::new))
                        .values()
                        .stream()
                        .flatMap(company -> CompanyListProgress.of(company, user.practice()).stream())
                        .limit(LISTS)
                        .toList(),
                Math.clamp(days - left + 1, 1, days),
                days,
                ahead.subList(1, ahead.size()));
    }

    /// Says what Onsite had to guess about an interview; empty if nothing.
    private static String assumed(UserContext user, UpcomingInterview interview) {
        if (interview.application().isEmpty()) {
            return "";
        }
        if (interview.phase().isEmpty()) {
            return "Is it a screen or an onsite?";
        }
        if (user.interviews().knowsRounds(interview)) {
            return "";
        }
        List<Round> rounds = interview.rounds();
        return rounds.size() == 1
                ? "We assumed that it's a " + rounds.getFirst().minutes() + "-minute coding round."
                : "We assumed the usual rounds.";
    }

    /// The latest real interview that meets a condition.
    private Optional<PastInterview> latest(UserContext user, Predicate<PastInterview> condition) {
        return new ApplicationStore(user.journal())
                .board(app.zone(), app.today()).past().stream()
                        .filter(condition)
                        .findFirst();
    }
}
