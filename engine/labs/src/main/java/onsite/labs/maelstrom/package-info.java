/// Tests programs that speak the protocol of Jepsen's Maelstrom, in real time, with one sandboxed process for each
/// node.
///
/// In: a [NodeLaunchSpec] and [RunSettings]. Out: a [RunReport] from [MaelstromRunner]. Its [RunVerdict] is invalid
/// only if the nodes did something wrong, and unknown if one of our limits got in the way.
///
///     Workload ◀─▶ ClientPool ◀─▶ MessageRouter ◀─▶ NodeProcess, Services
///
/// [MaelstromRun] drives all of these from one [EventLoop], and ends with a [FinalReader] for each node. To add a
/// workload, implement [Workload] and add it to [WorkloadKind]. `docs/maelstrom.md` says what each one checks.
@NullMarked
package onsite.labs.maelstrom;

import org.jspecify.annotations.NullMarked;
