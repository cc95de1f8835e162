/// Grades a candidate's on-call shift: one attempt at an incident drill. Pure functions.
///
/// In: the stored [onsite.incident.shift.Entry]s, and the drill. [onsite.incident.shift.Shift] replays them for a
/// running shop, and [onsite.incident.shift.Conversation] for an interview without one. Out:
/// [onsite.incident.shift.Findings], with a [onsite.incident.shift.Move] for each action, and the
/// [onsite.incident.shift.Standing] that decides the rating.
///
/// Free text never earns points. [onsite.incident.shift.FactCheck] only flags times and numbers that the record doesn't
/// support.
@NullMarked
package onsite.incident.shift;

import org.jspecify.annotations.NullMarked;
