/// Finds an architecture's bottleneck ([Bottleneck]), where its latency comes from ([Slowest]), how much more load it
/// can take ([Headroom]), and a small change that would help ([Remedy]). The last two are verified by simulation.
@NullMarked
package onsite.simulation.advice;

import org.jspecify.annotations.NullMarked;
