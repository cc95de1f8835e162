/// Reads and grades back-of-the-envelope estimates. Start at [EstimateReading], which turns a text into formulas, and
/// [EstimateGrader]. No reading depends on the true value.
///
/// [UnitCalculator] and [CalculationStep] evaluate formulas. For reasoning in words, [SpokenMath] rewrites the words,
/// and
/// [EstimateReasoning] links each [NumberMention] to its sources as a [Figure], by signs or an [ImpliedStep].
/// [EstimateChoice] picks the answer, and [EstimateCompletion] finishes a last product. [UncalculatedEstimateDetector]
/// tells calculations from guesses.
@NullMarked
package onsite.systemdesign.estimates;

import org.jspecify.annotations.NullMarked;
