/// Labs: the candidate writes a class that runs as several servers, and Onsite injects faults.
///
/// In: labs from `content/labs`, and the code submitted for each stage. Out: a stage in the editor ([LabTask]), the
/// verdict's text ([LabOutcome]), and the failing story (a simulated scenario), for a page ([LabStoryView],
/// [SpaceTimeDiagram], `story.js`) and a terminal ([LabTerminalView]).
///
/// Both share one pipeline: a replay is split into [ServerTurn]s, the [StoryNarrator] describes them, [StoryFolding]
/// collapses the unimportant lines, and the result is a [StoryNarrative].
///
/// [MessageNarrator] describes messages, [ClientNarrator] clients, and [FaultNarrator] faults. [TurnSignificance]
/// decides what's routine. `onsite.labs` runs the code and finds the story.
@NullMarked
package onsite.app.lab;

import org.jspecify.annotations.NullMarked;
