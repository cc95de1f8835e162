/// The code editor that exercise types share, and the submission page.
///
/// In: an [EditorAdapter], which supplies a type's statement, starter code, hints and report. Out: a page with Problem,
/// Interview and Solution on the left, the code on the right, and the result below it.
///
/// [EditorRoutes] owns the routes and the shared rules: stages unlock in order ([StagedAttempt]), so do hints
/// ([StageHints]), and a mock round locks the solution and starts a fresh attempt, with its own drafts and hints.
/// Drafts, versions, conflicts between tabs, reset, shortcuts and the phone layout come with the page (`editor.jte`,
/// `workbench.js`). [FormDraftRoutes] gives every other form the same drafts.
///
/// In a coding problem, [MistakeHints] puts a hint about the candidate's own code before the next prepared one.
///
/// While somebody types, [DraftCheckRoutes] returns compile errors, and `onsite.app.exercises.coding.completion`
/// supplies suggestions. A mock round turns both off. The editor's settings stay in the browser (`settings.jte`,
/// `preferences.js`).
///
/// In a mock round, the editor is the room: the conversation replaces the Interview tab (`room.js`), and
/// [EditorWorkspace] gives the interviewer the stage and the code.
///
/// [ResultView] frames the report with the judge's progress, the next stage and the next exercise.
///
/// After a verdict or a language switch, the script refetches [EditorView#address] with `language=…`, and replaces the
/// parts that have changed.
///
/// An [Editorial] is a problem's explanation, with its drawings and solutions. Problems, tasks with levels and lessons
/// all show it.
@NullMarked
package onsite.app.platform.editor;

import org.jspecify.annotations.NullMarked;
