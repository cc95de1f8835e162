/// The `shared-rate-limiter` lab. [RateLimiterRules] checks who gets through, and who is turned away.
@NullMarked
package onsite.labs.rules.ratelimiter;

import org.jspecify.annotations.NullMarked;
