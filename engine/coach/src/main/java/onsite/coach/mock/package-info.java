/// Mock interviews: fills a company's rounds with exercises ([MockLoopGenerator]), measures them, and decides like a
/// hiring committee ([LoopDecision]).
///
/// [CodingMeasurement] and [EditorMeasurement] turn an exercise into a [Measurement]: facts and a ceiling.
/// [TimedStagesScore] and [AssessmentScore] score the formats that are judged by running. [RoundResult] combines the
/// measurements with a reader's grade. [TargetComplexity] compares a [StatedCost] with the code.
///
/// The same seed and the same exercises give the same interview. Content changes, so store the drawn exercises instead
/// of drawing again.
@NullMarked
package onsite.coach.mock;

import org.jspecify.annotations.NullMarked;
