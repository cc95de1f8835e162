/// The deterministic simulation: clock, network, disks, clients and faults. It never runs a candidate's code itself.
///
/// In: a [Story], and the [Rules] of a stage. A [Run] emits one [Call] after another, and is told which [Action]s each
/// one took. [Chaos] injects faults during the run, and a [Script] adds requests, too. In storage labs, [PowerCuts]
/// injects the faults, and [Disks] counts every byte. Out: the [Answer]s that clients got, and a [Replay] for display.
///
/// Nothing here reads a real clock or depends on hash table order, so a story gives the same run on any machine.
@NullMarked
package onsite.labs.world;

import org.jspecify.annotations.NullMarked;
