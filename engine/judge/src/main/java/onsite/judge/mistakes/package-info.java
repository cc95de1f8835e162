/// Names a candidate's mistake without reading the code, so it works in every language.
///
/// In: a problem, and what a submission does on its small tests. Out: the problem's [KnownMistake]s, and whether one
/// [Behavior] matches another. `onsite.judge.MistakeMatcher` runs the code, and compares a submission with each known
/// mistake. A match never changes a verdict.
@NullMarked
package onsite.judge.mistakes;

import org.jspecify.annotations.NullMarked;
