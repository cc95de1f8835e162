/// Runs a system: starts its servers as real processes ([RunningSystem]), warms them up ([WarmUp]), balances requests
/// across them, generates load ([LoadGenerator]) and injects faults.
///
/// Systems themselves use only [Instance], [Traffic], [WarmUp], [BackingService], [FrontPage], [SystemGuide] and
/// [LoadBalancer].
@NullMarked
package onsite.systems.run;

import org.jspecify.annotations.NullMarked;
