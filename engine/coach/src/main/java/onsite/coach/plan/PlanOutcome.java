package onsite.coach.plan;

/// A plan, or why there is none.
public sealed interface PlanOutcome permits Plan, PlanOutcome.Refused {

    /// @param sentence what's wrong with the target, and how to fix it
    record Refused(String sentence) implements PlanOutcome {}
}
