/// Finds an architecture's bottleneck ([Bottleneck]), where its latency comes from ([SlowestComponent]), how much more
/// load it can take ([CapacityHeadroom]), and a small change that would help ([SuggestedFix]). The last two are
/// verified by simulation.
@NullMarked
package onsite.simulation.advice;

import org.jspecify.annotations.NullMarked;
