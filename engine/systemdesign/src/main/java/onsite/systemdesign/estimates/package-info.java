/// Evaluates and grades the calculations in the estimates' fields. It reads no sentences.
///
/// [UnitCalculator] and [CalculationStep] evaluate formulas, and [EstimateGrader] compares them with the true values.
/// [UncalculatedEstimateDetector] tells calculations from guesses.
@NullMarked
package onsite.systemdesign.estimates;

import org.jspecify.annotations.NullMarked;
