/// Labs: deterministic simulation testing of a candidate's distributed system. Runs one class as several servers, and
/// finds the shortest story (a scenario of requests and faults) in which it fails.
///
/// In: a [LabStage] of a [Lab], which [LabCatalog] loads from `content/labs`, and the candidate's code. Out: a
/// [LabResult] from [LabJudge]; [LabGrader] stores it as a judgement. [LabCheck] verifies an author's content.
///
///     rules ─▶ world ◀─ program ◀─ search ◀─ LabJudge
///
/// Start with [onsite.labs.world.Story] and [onsite.labs.world.SimulatedRun].
@NullMarked
package onsite.labs;

import org.jspecify.annotations.NullMarked;
