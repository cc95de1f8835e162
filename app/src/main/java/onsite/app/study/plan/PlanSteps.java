package onsite.app.study.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.RoundType;

/// Converts between the planner's sessions and the steps that the candidate sees.
record PlanSteps(ExerciseRegistry exercises) {
    private static final String MOCK = "/mocks?round=";
    private static final String ASSESSMENT = MOCK + LoopPhase.ASSESSMENT.id();
    private static final String LOOP = "/mocks?company=";

    /// The kind of round, if the step is a single mock round.
    static Optional<RoundType> round(Step step) {
        if (isAssessment(step)) {
            return Optional.of(RoundType.CODING);
        }
        return step.address().startsWith(MOCK)
                ? RoundType.of(step.address().substring(MOCK.length()))
                : Optional.empty();
    }

    static boolean isAssessment(Step step) {
        return step.address().equals(ASSESSMENT);
    }

    /// The company, if the step is a round of its mock loop.
    static Optional<Slug> loop(Step step) {
        return Optional.of(step.address())
                .filter(address -> address.startsWith(LOOP))
                .map(address -> address.substring(LOOP.length()))
                .filter(Slug::isSlug)
                .map(Slug::new);
    }

    /// The exercise, if the step opens its page.
    static Optional<ExerciseId> exercise(Step step) {
        return step.ids().stream().findFirst().filter(id -> step.address().equals(ExerciseRegistry.address(id)));
    }

    /// Such as `Review`, if the candidate has done the step's exercise before.
    static Optional<String> repetition(Step step) {
        return switch (step.kind()) {
            case "retry" -> Optional.of("Try again");
            case "review" -> Optional.of("Review");
            case "rehearsal" -> Optional.of("Rehearsal");
            default -> Optional.empty();
        };
    }

    static Step step(Lesson lesson) {
        return new Step(
                Kind.LESSON.id(),
                "Lesson: " + lesson.title(),
                lesson.address(),
                List.of(lesson.id().text()),
                Lesson.MINUTES,
                false);
    }

    static List<Step> steps(PlanDay day) {
        return day.sessions().stream().map(PlanSteps::step).toList();
    }

    private static Step step(StudySession session) {
        String address = switch (session.kind()) {
            case CARDS -> "/review";
            case MOCK ->
                session.loop()
                        .map(company -> LOOP + company)
                        .orElse(
                                session.isAssessment()
                                        ? ASSESSMENT
                                        : MOCK + session.round().id());
            case NEW, RETRY, REHEARSAL, REVIEW, READ, LESSON ->
                ExerciseRegistry.address(session.items().getFirst());
        };
        List<String> items = session.items().stream().map(ExerciseId::text).toList();
        return new Step(session.kind().id(), session.title(), address, items, session.minutes(), false);
    }

    StudySession session(Step step) {
        Kind kind = Stream.of(Kind.values())
                .filter(each -> each.id().equals(step.kind()))
                .findFirst()
                .orElse(Kind.NEW);
        Optional<ExerciseInfo> exercise = exercise(step).flatMap(exercises::find);
        RoundType round = round(step)
                .or(() -> exercise.flatMap(each -> each.rounds().stream().findFirst()))
                .orElse(RoundType.DOMAIN);
        return new StudySession(
                kind,
                round,
                step.title(),
                step.ids(),
                Math.max(1, step.minutes()),
                exercise.flatMap(ExerciseInfo::link),
                loop(step),
                isAssessment(step));
    }
}
