/// Coding problems: solving them on a page, over the HTTP API ([SubmissionRoutes],
/// [CatalogRoutes]), or on the command line.
///
/// In: source code. Out: the verdict with its explanation, as a page, as text ([JudgementFormatter]) or
/// as JSON. Scripts rely on the JSON of [onsite.app.platform.text.JudgementJson]. `onsite.judge` decides the
/// verdict and writes the sentence below it; `onsite.app.platform.submissions` shows both on a page.
///
/// A command line becomes a [CliJudgeRequest], which the server ([RemoteCommandRoutes]) or [InProcessJudge] runs.
/// [DebuggerRoutes] records a run for the Steps tab, which `debugger.js` draws.
/// [IdeProject] has the files that `start` writes for VS Code and IntelliJ.
@NullMarked
package onsite.app.exercises.coding;

import org.jspecify.annotations.NullMarked;
