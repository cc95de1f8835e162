package onsite.app.platform.rounds;

import onsite.exercise.KebabCaseEnum;
import onsite.interviewer.Costs;
import onsite.interviewer.Evidence;
import onsite.interviewer.Observation;

/// An [Observation] about a piece of work, stored with the message that it's about. The components are the stored
/// fields.
///
/// @param value a complexity's notation, or a dry run's input as canonical JSON; empty if that input is unclear
/// @param detail a complexity as it was said, or a dry run's result; may be empty
public record StoredObservation(About about, String value, String detail, Evidence evidence) {
    public enum About implements KebabCaseEnum {
        APPROACH,
        TIME,
        SPACE,
        DRY_RUN
    }

    public static StoredObservation of(Observation.Complexity complexity) {
        Costs costs = complexity.costs();
        return costs.time().isEmpty()
                ? new StoredObservation(About.SPACE, costs.space(), costs.spaceAsSaid(), complexity.evidence())
                : new StoredObservation(About.TIME, costs.time(), costs.timeAsSaid(), complexity.evidence());
    }

    public Observation observation() {
        return switch (about) {
            case APPROACH -> new Observation.Plan(evidence, true);
            case TIME, SPACE -> new Observation.Complexity(costs(), evidence);
            case DRY_RUN -> new Observation.DryRun(value, detail, evidence);
        };
    }

    public Costs costs() {
        return switch (about) {
            case TIME -> new Costs(value, "", detail, "");
            case SPACE -> new Costs("", value, "", detail);
            case APPROACH, DRY_RUN -> Costs.NONE;
        };
    }

    /// False for a dry run without its input or its result, which the candidate has to fill in.
    public boolean isComplete() {
        return about != About.DRY_RUN || (!value.isEmpty() && !detail.isEmpty());
    }

    /// Whether it may earn or cost points.
    public boolean counts() {
        return isComplete() && evidence.counts();
    }

    StoredObservation confirmed() {
        return new StoredObservation(about, value, detail, evidence.confirmed());
    }
}
