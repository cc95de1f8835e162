/// Analyzes a candidate's source code with regular expressions, without compiling it.
///
/// In: a submission. Out: what it declares and uses, as far as the text shows. Never fails: it skips what it doesn't
/// recognize.
@NullMarked
package onsite.judge.source;

import org.jspecify.annotations.NullMarked;
