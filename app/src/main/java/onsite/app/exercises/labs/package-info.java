/// Labs: the candidate writes a class that runs as several servers, and Onsite injects faults.
///
/// In: labs from `content/labs`, and the code submitted for each stage. Out: a stage in the editor
/// ([LabEditorAdapter]), the result ([LabReport]), and the failing story, which is a simulated scenario
/// ([LabReplayFigure]). The page draws it with [LabReplayView], [SpaceTimeDiagram] and `story.js`. [LabCliAdapter]
/// adapts a lab to the terminal commands.
///
/// Page and terminal share one pipeline: a replay is split into [ServerHandlerStep]s, the [ReplayNarrator] describes
/// them, [NarrativeLineCollapser] collapses the unimportant lines, and the result is a [ReplayNarrative].
///
/// [MessageNarrator] describes messages, [ClientNarrator] clients, and [FaultNarrator] faults. [RoutineStepFilter]
/// decides what's routine. `onsite.labs` runs the code and finds the story.
@NullMarked
package onsite.app.exercises.labs;

import org.jspecify.annotations.NullMarked;
