/// Measures how much of a design's existing logic a new requirement changed.
///
/// In: two versions of a candidate's files, in Java, Python or Go. Out: a [CodeChurn]. [Lexer] and [StatementSplitter]
/// turn a file into statements, [SourceCode] groups them into functions, and [ChurnCounter] decides which ones count.
///
/// It works on tokens, because a page measures stored code as it renders, and the parsers of Python and Go only run in
/// the sandbox. It expects code that compiles, and refuses only code that's too long.
@NullMarked
package onsite.objectdesign.churn;

import org.jspecify.annotations.NullMarked;
