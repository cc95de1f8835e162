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
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.PerPersonCache;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.Routes;
import onsite.app.study.plan.OnboardingQuestionView.Answer;
import onsite.app.study.plan.OnboardingQuestionView.Question;
import onsite.exercise.Language;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;

/// Onboarding: a few questions, one at a time, and then a plan. With a plan, it only asks about the new interview.
/// The URL holds the answers so far, so the browser's Back
/// button works.
///
/// @param assigned renders a group's assignments; users who have some skip onboarding
public record OnboardingPages(AppContext app, PerPersonCache<StudyPlanService> plans, Function<Context, Html> assigned)
        implements Routes {
    private static final String PATH = "/welcome";
    private static final String COMPANY = "company";
    private static final String STAGE = "stage";
    private static final String DATE = "date";
    private static final String HOURS = "hours";
    private static final String LEVEL = "level";
    private static final String LANGUAGE = "language";
    private static final String NO_DATE = "unknown";
    private static final int WEEKS_USUAL = 12;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMMM d", Locale.US);
    private static final List<Answer> STAGES = List.of(
            new Answer(LoopPhase.ASSESSMENT.id(), "An online assessment"),
            new Answer(LoopPhase.SCREEN.id(), "A phone screen"),
            new Answer(LoopPhase.ONSITE.id(), "An onsite"));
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
            new Answer("8", "All day"),
            new Answer("0.5, 2", "30 minutes, and 2 hours on weekends"),
            new Answer("1, 3", "1 hour, and 3 on weekends"));

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/", context -> context.redirect(home(context)));
        routes.get(PATH, this::ask);
        routes.post(PATH, app.withUser(this::finish));
    }

    /// Asks only for what an application doesn't tell.
    static String address(UpcomingInterview interview) {
        Map<String, String> given = new LinkedHashMap<>();
        given.put(COMPANY, interview.company().map(Company::name).orElse(""));
        given.put(STAGE, interview.phase().map(LoopPhase::id).orElse(""));
        given.put(DATE, interview.date().toString());
        return FormParams.address(PATH, given);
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
        UserContext user = app.user(context);
        Map<String, String> given = new LinkedHashMap<>();
        for (String name : questions(user, Optional.ofNullable(context.queryParam(COMPANY)))) {
            String answer = name.equals(STAGE) && context.queryParam(DATE) != null
                    ? FormParams.query(context, STAGE).orElse("")
                    : context.queryParam(name);
            if (answer == null
                    || name.equals(DATE)
                            && !answer.equals(NO_DATE)
                            && date(answer).isEmpty()) {
                break;
            }
            given.put(name, answer);
        }
        show(context, question(user, given));
    }

    /// The fields to ask for, in order.
    ///
    /// @param company empty until it's answered
    private static List<String> questions(UserContext user, Optional<String> company) {
        List<String> names = new ArrayList<>(List.of(COMPANY, STAGE, DATE));
        if (company.filter(String::isBlank).isPresent()) {
            names.remove(STAGE);
        }
        if (user.target().isEmpty()) {
            names.addAll(List.of(LEVEL, HOURS, LANGUAGE));
        }
        return names;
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

    private OnboardingQuestionView question(UserContext user, Map<String, String> answered) {
        LocalDate today = plans.of(user).today();
        List<String> names = questions(user, Optional.ofNullable(answered.get(COMPANY)));
        String field = names.get(Math.min(answered.size(), names.size() - 1));
        Map<String, String> given = new LinkedHashMap<>(answered);
        given.remove(field); // the last answer makes the plan, so an address can't give it
        Question question = switch (field) {
            case COMPANY ->
                new Question(
                        "Where are you interviewing?", companies(), Optional.of(new Answer("", "I don't know yet")));
            case STAGE -> new Question("What's next there?", STAGES, Optional.of(new Answer("", "I don't know yet")));
            case DATE ->
                new Question("When is it?", dates(today), Optional.of(new Answer(NO_DATE, "I don't have a date yet")));
            case LEVEL -> new Question("Which level are you interviewing for?", LEVELS, Optional.empty());
            case HOURS -> new Question("How much time do you have each day?", TIMES, Optional.empty());
            default -> new Question("Which language will you code in?", languages(), Optional.empty());
        };
        return new OnboardingQuestionView(
                given,
                soFar(user, given),
                field,
                question,
                names.size(),
                today.plusDays(1).toString(),
                Optional.empty());
    }

    private static List<Answer> dates(LocalDate today) {
        return List.of(
                new Answer(today.plusWeeks(1).toString(), "In a week"),
                new Answer(today.plusWeeks(2).toString(), "In 2 weeks"),
                new Answer(today.plusMonths(1).toString(), "In a month"),
                new Answer(today.plusMonths(3).toString(), "In 3 months"));
    }

    private static List<Answer> languages() {
        return Language.PROGRAMMING.stream()
                .map(each -> new Answer(each.id(), each.label()))
                .toList();
    }

    /// Startups come last.
    private List<Answer> companies() {
        return app.interview().companies().values().stream()
                .sorted(Comparator.comparing(Company::isKind))
                .map(each -> new Answer(each.slug().text(), label(each)))
                .toList();
    }

    private static String label(Company company) {
        return company.isKind() ? "A startup" : company.name();
    }

    /// Such as `Google, January 28, 2 hours a day`.
    private String soFar(UserContext user, Map<String, String> given) {
        List<String> words = new ArrayList<>();
        Optional.ofNullable(given.get(COMPANY))
                .filter(name -> !name.isBlank())
                .map(user.interviews().profiles()::original)
                .ifPresent(company -> words.add(label(company)));
        LoopPhase.of(given.getOrDefault(STAGE, "")).map(LoopPhase::noun).ifPresent(words::add);
        date(given.getOrDefault(DATE, "")).map(DAY::format).ifPresent(words::add);
        Level.of(given.getOrDefault(LEVEL, "")).map(Level::id).ifPresent(words::add);
        TIMES.stream()
                .filter(answer -> answer.value().equals(given.get(HOURS)))
                .forEach(answer -> words.add(perDay(answer)));
        return String.join(", ", words);
    }

    private static String perDay(Answer time) {
        String label = time.label().toLowerCase(Locale.ROOT);
        return label.endsWith("day") || label.endsWith("weekends") ? label : label + " a day";
    }

    private static Optional<LocalDate> date(String text) {
        try {
            return Optional.of(LocalDate.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private void finish(UserContext user, Context context) {
        String company = FormParams.field(context, COMPANY);
        try {
            save(user, context, company);
            context.redirect("/today", HttpStatus.SEE_OTHER);
        } catch (InterviewTargetInput.InvalidTargetException e) {
            // Asks that question again, and keeps the answers before it.
            Map<String, String> given = new LinkedHashMap<>();
            questions(user, Optional.of(company)).stream()
                    .takeWhile(name -> !name.equals(e.field()))
                    .forEach(name -> given.put(name, FormParams.field(context, name)));
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            show(context, question(user, given).with(String.valueOf(e.getMessage())));
        }
    }

    private void save(UserContext user, Context context, String company) {
        if (company.length() > ApplicationStore.LINE_MAX) {
            throw new InterviewTargetInput.InvalidTargetException(
                    COMPANY, "A company's name can have up to " + ApplicationStore.LINE_MAX + " characters.");
        }
        StudyPlanService planning = plans.of(user);
        InterviewTargetInput words = InterviewTargetForm.words(context);
        boolean hasDate = !words.date().equals(NO_DATE);
        String date =
                hasDate ? words.date() : planning.today().plusWeeks(WEEKS_USUAL).toString();
        Optional<StoredInterviewTarget> before = user.target();
        InterviewTargetInput typical = words.forTypicalCompany(date);
        StoredInterviewTarget settings = planning.checked(planning.read(typical, before));
        user.interviews().writer().add(settings, company, LoopPhase.of(FormParams.field(context, STAGE)), hasDate);
    }
}
