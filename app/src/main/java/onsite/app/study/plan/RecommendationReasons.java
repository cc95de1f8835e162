package onsite.app.study.plan;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.ReviewDates;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.catalog.guide.Roadmap;
import onsite.coach.evidence.HelpUsed;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.QuestionFrequency;
import onsite.exercise.interview.QuestionTheme;

/// Explains why an exercise is recommended: who asks it, how often, and at which level.
public final class RecommendationReasons {
    private final StudyPlanService planning;
    private final Collection<QuestionTheme> themes;
    private final List<Company> companies;
    private final List<CompanyPrinciples> principles;
    private final Optional<ProblemList> list;
    private final Level level;
    private final LessonProgress lessons;
    private final ReviewDates dates;

    RecommendationReasons(
            StudyPlanService planning, Optional<StoredInterviewTarget> target, List<CompanyPrinciples> principles) {
        this.planning = planning;
        this.themes = planning.content().questions().themes();
        this.companies = target.map(planning::companies).orElse(List.of());
        this.principles = principles;
        this.lessons = planning.lessons();
        this.dates = planning.reviewDates();
        this.list = target.flatMap(planning::list);
        this.level = target.map(StoredInterviewTarget::level).orElse(Level.SENIOR);
    }

    public List<CompanyPrinciples> principles() {
        return principles;
    }

    /// Such as `On NeetCode 150. Trees: asked often, a must at every level.`; may be empty.
    public String of(DailyTodoList.Step step) {
        if (isRepeat(step)) {
            return PlanSteps.exercise(step)
                    .map(id -> lastTime(id, planning.today()))
                    .orElse("");
        }
        return all(step).stream().map(Reason::withDetail).collect(Collectors.joining(" "));
    }

    boolean followsPaths() {
        return list.filter(ProblemList::isPaths).isPresent();
    }

    static boolean isRepeat(DailyTodoList.Step step) {
        return step.kind().equals(StudySession.Kind.REVIEW.id()) || step.kind().equals(StudySession.Kind.RETRY.id());
    }

    /// Names the help that an exercise took, and its due date if the plan has no room for it until a later day.
    String lastTime(ExerciseId id, LocalDate day) {
        var sentences = new StringJoiner(" ");
        lessons.practiced().of(id).filter(known -> !known.last().wasImported()).ifPresent(known -> {
            if (known.help() != HelpUsed.NONE) {
                sentences.add("Last time, you solved it " + known.help().words() + ".");
            }
            if (dates.day(known).isBefore(day)) {
                String due = PlanView.date(dates.day(known), "MMM d");
                sentences.add(
                        dates.day(known).isAfter(planning.today())
                                ? "It's due on " + due + ", but there's no room until this day."
                                : "Due since " + due + ".");
            }
        });
        return sentences.toString();
    }

    private Reason listed(ProblemList on, ExerciseInfo exercise) {
        Reason onList = Reason.of("On " + on.name());
        if (!on.isPaths()) {
            return onList;
        }
        return lessons.curriculum()
                .pathOf(exercise.id())
                .map(path -> new Reason(
                        "", "It's on the learning path “" + path.lesson().title() + "”", path.idea(exercise.id())))
                .orElse(onList);
    }

    List<Reason> all(DailyTodoList.Step step) {
        if (!step.kind().equals(StudySession.Kind.NEW.id())) {
            return List.of();
        }
        return step.ids().stream()
                .findFirst()
                .flatMap(planning.exercises()::find)
                .map(this::all)
                .orElse(List.of());
    }

    private List<Reason> all(ExerciseInfo exercise) {
        return Stream.of(
                        list.filter(each -> each.has(exercise)).map(each -> listed(each, exercise)),
                        askedAt(exercise.id()).map(Reason::of),
                        principle(exercise),
                        laterRound(exercise).map(Reason::of),
                        exercise.id().is(ExerciseId.PROBLEM)
                                ? planning.prominence()
                                        .topic(exercise)
                                        .filter(topic -> !followsPaths() && !reportsContradict(topic, exercise))
                                        .flatMap(RecommendationReasons::topic)
                                : theme(exercise))
                .flatMap(Optional::stream)
                .toList();
    }

    private boolean reportsContradict(Roadmap.Topic topic, ExerciseInfo problem) {
        boolean isRare = topic.asked()
                .filter(asked -> asked.compareTo(Roadmap.Frequency.RARELY) >= 0)
                .isPresent();
        return isRare && companies.stream().anyMatch(company -> company.hasReported(problem.id()));
    }

    private Optional<String> askedAt(ExerciseId id) {
        for (Company company : companies) {
            if (company.hasReported(id) && company.reported().orElseThrow().isOwn()) {
                return Optional.of("On your list for " + company.name());
            }
            if (company.hasReported(id)) {
                return Optional.of(
                        (company.hasReportedMost(id) ? "Among the most reported problems at " : "Reported at ")
                                + company.name());
            }
            boolean reportsDisagree =
                    id.is(ExerciseId.PROBLEM) && company.reported().isPresent();
            if (company.typical().names(id) && !reportsDisagree) {
                return Optional.of("Typical at " + company.name());
            }
        }
        return Optional.empty();
    }

    private Optional<Reason> principle(ExerciseInfo question) {
        return principles.stream()
                .flatMap(each -> each
                        .behind(question)
                        .map(principle -> new Reason(
                                "",
                                "%s asks about “%s”"
                                        .formatted(
                                                each.company().name(),
                                                principle.theme().label()),
                                principle.words()))
                        .stream())
                .findFirst();
    }

    /// Names the company if only a later interview has such a round.
    private Optional<String> laterRound(ExerciseInfo exercise) {
        return companies.stream()
                .filter(each -> each.rounds().stream()
                        .anyMatch(round -> exercise.rounds().indexOf(round.type()) == 0))
                .findFirst()
                .filter(each -> !each.equals(companies.getFirst()))
                .map(each -> each.name() + " has a round like this");
    }

    private static Optional<Reason> topic(Roadmap.Topic topic) {
        String priority = topic.priority()
                .map(each -> switch (each) {
                    case MUST -> ", a must at every level";
                    case SHOULD -> ", worth knowing";
                    case NICE -> ", only for some roles";
                })
                .orElse("");
        return topic.asked()
                .map(asked -> Reason.ofTopic(
                        topic.name(),
                        switch (asked) {
                                    case OFTEN -> "asked often";
                                    case SOMETIMES -> "asked sometimes";
                                    case RARELY -> "rarely asked";
                                    case ALMOST_NEVER -> "almost never asked";
                                }
                                + priority));
    }

    /// Empty unless the content gives the theme's frequency.
    private Optional<Reason> theme(ExerciseInfo exercise) {
        return themes.stream()
                .filter(theme -> exercise.rounds().contains(theme.round())
                        && exercise.topics().contains(theme.id()))
                .filter(theme ->
                        theme.frequencies().containsKey(level) && theme.frequency(level) != QuestionFrequency.NONE)
                .findFirst()
                .map(theme -> Reason.ofTopic(
                        theme.label(),
                        switch (theme.frequency(level)) {
                                    case VERY_HIGH -> "asked very often";
                                    case HIGH -> "asked often";
                                    case MEDIUM -> "asked sometimes";
                                    case LOW, NONE -> "rarely asked";
                                }
                                + " at the "
                                + level.id()
                                + " level"));
    }
}
