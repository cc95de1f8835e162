/// Handling calls that may fail: circuit breaker, retry with backoff and jitter, and reporting an outage to clients and
/// the log.
@NullMarked
package onsite.systems.blocks.resilience;

import org.jspecify.annotations.NullMarked;
