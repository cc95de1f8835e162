/// Labs: the candidate writes a class that runs as several servers, and Onsite injects faults.
///
/// In: labs from `content/labs`, and the code submitted for each stage. Out: a stage in the editor ([LabTask]), the
/// verdict's text ([Outcome]), and the failing story (a simulated scenario), for a page ([StoryView], [Diagram],
/// `story.js`) and a terminal ([LabText]).
///
/// Both share one pipeline: a replay is split into [Turn]s, the [Narrator] describes them, [Folds] collapses the
/// unimportant lines, and the result is a [Narrative].
///
/// [Traffic] describes messages, [ClientLines] clients, and [Setbacks] faults. [News] decides what's routine.
/// `onsite.labs` runs the code and finds the story.
@NullMarked
package onsite.app.lab;

import org.jspecify.annotations.NullMarked;
