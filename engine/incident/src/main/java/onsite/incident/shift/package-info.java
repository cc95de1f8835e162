/// Grades a candidate's on-call shift: one attempt at an incident drill. Pure functions.
///
/// In: the stored [onsite.incident.shift.ShiftEvent]s, and the drill. [onsite.incident.shift.OnCallShift] replays them.
/// Out: [onsite.incident.shift.ShiftEvaluation], with a [onsite.incident.shift.EvaluatedAction] for each action, and
/// the [onsite.incident.shift.DrillRating] that decides the rating.
///
/// Free text never earns points. [onsite.incident.shift.PostmortemFactCheck] only flags times and numbers that the
/// record doesn't support.
@NullMarked
package onsite.incident.shift;

import org.jspecify.annotations.NullMarked;
