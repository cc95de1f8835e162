/// Incident drills and capacity exercises: their pages, their API and `onsite drill`.
///
/// [RunningShopRegistry] holds each user's [RunningShopSession], which records events in an [IncidentAttemptLog] and
/// stops the shop once no client is watching. [OnCallActions] has the candidate's actions during a shift, from a page
/// ([ShiftRoutes]) or a terminal ([DrillApi]). [ConsolePanelBuilder] lists the telemetry signals, and
/// [SignalDetailBuilder] shows one in detail. In a group, people wait for a shop in a [ShopWaitingLine].
///
/// In a mock round, [DrillRound] keeps the round and the shop in step, [DrillInterviewAdapter] briefs the interviewer,
/// and [ShiftScore] gives the result.
///
/// `onsite.incident.live` runs the shop, and `onsite.incident.shift` grades what was measured.
/// [ShiftSubjects] offers what the candidate wrote to a reader.
@NullMarked
package onsite.app.exercises.incident;

import org.jspecify.annotations.NullMarked;
