/// Names a candidate's mistake without reading the code, so it works in every language.
///
/// In: a problem and a submission. Out: the [KnownMistake]s that it behaves like, usually none. [MistakeMatcher] runs
/// the submission and the problem's wrong submissions on the same small tests, and [Behavior] decides whether they
/// match. It never changes a verdict.
@NullMarked
package onsite.judge.mistakes;

import org.jspecify.annotations.NullMarked;
