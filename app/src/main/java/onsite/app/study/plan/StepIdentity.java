package onsite.app.study.plan;

import java.util.List;
import java.util.Optional;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// The work that a step stands for. Two steps with equal identities are the same task.
///
/// It's derived from the stored step and never stored itself.
sealed interface StepIdentity {
    /// The page of all applications. Each application's page is below it.
    String APPLICATIONS = "/applications";

    /// The day's cards, whichever are due.
    record Cards() implements StepIdentity {}

    /// @param ids at least one
    record Exercises(List<ExerciseId> ids) implements StepIdentity {
        public Exercises {
            ids = List.copyOf(ids);
        }
    }

    record MockRound(RoundType type) implements StepIdentity {}

    /// @param title tells the loop's rounds apart, because a stored step has no round number
    record LoopRound(Slug company, String title) implements StepIdentity {}

    /// A follow-up on a single application.
    record ApplicationFollowUp(String applicationId) implements StepIdentity {}

    /// Any other step. Onsite can't tell on its own when it's done.
    record Other(String title) implements StepIdentity {}

    static StepIdentity of(Step step) {
        if (step.kind().equals(PracticeSuggester.CARDS)) {
            return new Cards();
        }
        String prefix = APPLICATIONS + "/";
        if (step.kind().equals(TodaysList.FOLLOW_UP) && step.address().startsWith(prefix)) {
            return new ApplicationFollowUp(step.address().substring(prefix.length()));
        }
        Optional<RoundType> round = PlanSteps.round(step);
        if (round.isPresent()) {
            return new MockRound(round.get());
        }
        Optional<Slug> company = PlanSteps.loop(step);
        if (company.isPresent()) {
            return new LoopRound(company.get(), step.title());
        }
        return step.exercises().isEmpty() ? new Other(step.title()) : new Exercises(step.ids());
    }
}
