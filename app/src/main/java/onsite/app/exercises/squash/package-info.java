/// Bug squashes, in the browser and in the terminal: fixing a bug in an unfamiliar program.
///
/// [SquashType] describes them. [SquashEditorAdapter] adapts them to the editor, and [SquashCliAdapter] to the terminal
/// commands. [SquashReport] describes a judgement. `onsite.codebase.squash` loads and judges them.
///
/// The candidate's own tests are just another file of the program, so drafts, versions, submissions and exports include
/// them.
@NullMarked
package onsite.app.exercises.squash;

import org.jspecify.annotations.NullMarked;
