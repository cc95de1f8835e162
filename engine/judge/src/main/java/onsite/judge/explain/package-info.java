/// Explains a verdict: the smallest input that fails, and how time and memory grow with the input, compared with what's
/// expected and what the candidate stated.
///
/// [CounterexampleFinder] runs the processes for the search for the smallest failing input, and [InputShrinker] is the
/// algorithm. [TimeComplexityMeter], [TimedOutComplexityMeter] and [MemoryMeter] measure complexity;
/// [ComplexityCurveFit] fits a complexity class to the measurements.
@NullMarked
package onsite.judge.explain;

import org.jspecify.annotations.NullMarked;
