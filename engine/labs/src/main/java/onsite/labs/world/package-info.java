/// The deterministic simulation: clock, network, disks, clients and faults. It never runs a candidate's code itself.
///
/// In: a [Story], and the [LabRules] of a stage with their [LabSettings]. A [SimulatedRun] emits one [HandlerCall]
/// after another, and is told which [ServerAction]s each one took. [RandomFaultInjector] injects faults during the run,
/// and a [StoryScript] adds requests, too. In storage labs, [StorageCrashInjector] injects the faults, and
/// [DiskOperationExecutor] counts every byte. Stories and faults draw from a [StoryRandom]. Out: the
/// [CompletedRequest]s that clients got, and a [Replay] for display.
///
/// Nothing here reads a real clock or depends on hash table order, so a story gives the same run on any machine.
@NullMarked
package onsite.labs.world;

import org.jspecify.annotations.NullMarked;
