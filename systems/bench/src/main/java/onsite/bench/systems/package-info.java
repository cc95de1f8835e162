/// Black-box benchmarks of the systems: throughput, a killed server, and lost writes. Also compares building blocks
/// with well-known equivalents, and simulated designs with running systems.
@NullMarked
package onsite.bench.systems;

import org.jspecify.annotations.NullMarked;
