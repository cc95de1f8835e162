/// The result of a submission, for both the page and the terminal.
///
/// In: a [Report], which an exercise type builds from a [GradedSubmission]: a verdict, a summary, and the evidence as
/// [ReportBlock]s. Out: HTML (`blocks.jte`) and lines of text ([TerminalReport]). Evidence that fits no standard block
/// is a [ReportBlock.Figure], with its own template and its own text.
///
/// [ResultViewBuilder] builds the view of a result, and `frame.jte` is the layout that all exercise types share.
/// [ExamplePictures] has the data from which the browser draws examples and failing inputs.
///
/// Coding problems have no [Report], because their page and their terminal output show different things. They only
/// share [TerminalWriter].
@NullMarked
package onsite.app.platform.report;

import org.jspecify.annotations.NullMarked;
