/// Estimates how likely a candidate is to pass each kind of round ([ReadinessEstimator]), from mastery calibrated
/// against mock rounds. Includes the uncertainty, the reason, and the three actions that would help most.
/// `docs/readiness.md` has the formula.
@NullMarked
package onsite.coach.readiness;

import org.jspecify.annotations.NullMarked;
