/// The Mock page, and a company's whole loop of rounds.
///
/// [MockHomeBuilder] arranges the page around the interviews ahead.
/// [MockPages] starts rounds and loops, and [LoopView] shows one. [FinishedLoop] has the hiring decision, which
/// `onsite.coach.mock` makes.  [RoundKeeper] stores what no page has asked for.
@NullMarked
package onsite.app.interview.loops;

import org.jspecify.annotations.NullMarked;
