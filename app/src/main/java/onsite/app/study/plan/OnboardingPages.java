package onsite.app.study.plan;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.store.Role;
import onsite.app.platform.store.StoredInterviewTarget;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Html;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Routes;
import onsite.app.study.plan.OnboardingQuestionView.Answer;
import onsite.exercise.Language;
import onsite.exercise.interview.Level;

/// Onboarding: five questions, one at a time, and then a plan. The URL holds the answers so far, so the browser's Back
/// button works.
///
/// @param assigned renders a group's assignments; users who have some skip onboarding
public record OnboardingPages(AppContext app, PerPersonCache<StudyPlanService> plans, Function<Context, Html> assigned)
        implements Routes {
    private static final String PATH = "/welcome";
    private static final String COMPANY = "company";
    private static final String DATE = "date";
    private static final String HOURS = "hours";
    private static final String LEVEL = "level";
    private static final String LANGUAGE = "language";
    private static final String STARTUPS = "startups";
    private static final int WEEKS_USUAL = 12;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMMM d", Locale.US);
    private static final List<Answer> LEVELS = List.of(
            new Answer(Level.JUNIOR.id(), "Junior"),
            new Answer(Level.MID.id(), "Mid-level"),
            new Answer(Level.SENIOR.id(), "Senior"),
            new Answer(Level.STAFF.id(), "Staff or above"));
    private static final List<Answer> TIMES = List.of(
            new Answer("0.5", "30 minutes"),
            new Answer("1", "1 hour"),
            new Answer("2", "2 hours"),
            new Answer("3", "3 hours"),
            new Answer("4", "4 hours"),
            new Answer("8", "All day"));

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/", context -> context.redirect(home(context)));
        routes.get(PATH, this::ask);
        routes.post(PATH, app.withUser(this::finish));
    }

    private String home(Context context) {
        if (!isFirstVisit(app.user(context))) {
            return "/today";
        }
        if (RequestIdentity.of(context).is(Role.TEACHER)) {
            return "/teaching"; // they have no interview to plan for
        }
        return assigned.apply(context).isEmptyContent() ? PATH : "/today";
    }

    private boolean isFirstVisit(UserContext user) {
        PracticeSnapshot remembered = user.practice().now();
        return remembered.days().isEmpty()
                && remembered.exercises().isEmpty()
                && user.target().isEmpty();
    }

    /// Shows the first question that has no answer yet.
    private void ask(Context context) {
        Map<String, String> given = new LinkedHashMap<>();
        for (String name : List.of(COMPANY, DATE, LEVEL, HOURS)) {
            String answer = context.queryParam(name);
            if (answer == null || name.equals(DATE) && date(answer).isEmpty()) {
                break;
            }
            given.put(name, answer);
        }
        show(context, question(app.user(context), given));
    }

    /// @param privacy where one person's data goes
    public record Welcome(OnboardingQuestionView question, String privacy) {}

    private void show(Context context, OnboardingQuestionView view) {
        String privacy = app.model(context)
                .server()
                .filter(server -> !server.isOnThisMachine())
                .map(server -> "Interviews go to " + server.recipient() + ".")
                .orElse("Everything stays on your computer.");
        app.show(context, "study/plan/welcome", "Welcome", Section.NONE, new Welcome(view, privacy));
    }

    private OnboardingQuestionView question(UserContext user, Map<String, String> given) {
        LocalDate today = plans.of(user).today();
        return switch (given.size()) {
            case 0 ->
                view(
                        user,
                        given,
                        "Where are you interviewing?",
                        COMPANY,
                        companies(user),
                        Optional.of(new Answer("", "Somewhere else, or I don't know yet")));
            case 1 ->
                view(
                        user,
                        given,
                        user.target().isPresent() ? "When is that interview?" : "When is your first interview?",
                        DATE,
                        List.of(
                                new Answer(today.plusWeeks(2).toString(), "In 2 weeks"),
                                new Answer(today.plusMonths(1).toString(), "In a month"),
                                new Answer(today.plusMonths(3).toString(), "In 3 months")),
                        Optional.of(new Answer(today.plusWeeks(WEEKS_USUAL).toString(), "I don't have a date yet")));
            case 2 -> view(user, given, "Which level are you interviewing for?", LEVEL, LEVELS, Optional.empty());
            case 3 -> view(user, given, "How much time do you have each day?", HOURS, TIMES, Optional.empty());
            default ->
                view(
                        user,
                        given,
                        "Which language will you code in?",
                        LANGUAGE,
                        Language.PROGRAMMING.stream()
                                .map(each -> new Answer(each.id(), each.label()))
                                .toList(),
                        Optional.empty());
        };
    }

    private OnboardingQuestionView view(
            UserContext user,
            Map<String, String> given,
            String question,
            String field,
            List<Answer> answers,
            Optional<Answer> unsure) {
        return new OnboardingQuestionView(
                given,
                soFar(user, given),
                question,
                field,
                answers,
                unsure,
                plans.of(user).today().plusDays(1).toString(),
                Optional.empty());
    }

    /// Startups come last.
    private List<Answer> companies(UserContext user) {
        return plans.of(user).companies().stream()
                .map(each ->
                        new Answer(each.slug().text(), each.slug().text().equals(STARTUPS) ? "A startup" : each.name()))
                .sorted(Comparator.comparing(answer -> answer.value().equals(STARTUPS)))
                .toList();
    }

    /// Such as `Google, January 28, 2 hours a day`.
    private String soFar(UserContext user, Map<String, String> given) {
        List<String> words = new ArrayList<>();
        companies(user).stream()
                .filter(answer -> answer.value().equals(given.get(COMPANY)))
                .forEach(answer -> words.add(answer.label()));
        date(given.getOrDefault(DATE, "")).map(DAY::format).ifPresent(words::add);
        Level.of(given.getOrDefault(LEVEL, "")).map(Level::id).ifPresent(words::add);
        TIMES.stream()
                .filter(answer -> answer.value().equals(given.get(HOURS)))
                .forEach(answer -> words.add(answer.label() + " a day"));
        return String.join(", ", words).replace("All day a day", "all day");
    }

    private static Optional<LocalDate> date(String text) {
        try {
            return Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private void finish(UserContext user, Context context) {
        try {
            StoredInterviewTarget target = plans.of(user).replace(InterviewTargetForm.words(context), user.target());
            user.journal().targets().put(plans.of(user).checked(target), target.at());
            context.redirect("/today", HttpStatus.SEE_OTHER);
        } catch (InterviewTargetInput.InvalidTargetException e) {
            // Asks that question again, and keeps the answers before it.
            Map<String, String> given = new LinkedHashMap<>();
            Stream.of(COMPANY, DATE, LEVEL, HOURS)
                    .takeWhile(name -> !name.equals(e.field()))
                    .forEach(name -> given.put(name, FormParams.field(context, name)));
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, question(user, given).with(String.valueOf(e.getMessage())));
        }
    }
}
