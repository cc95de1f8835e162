/// The `growing-cache` lab. [CacheRebalancingRules] checks runs with [CacheResponseChecker] and
/// [CachePlacementChecker].
@NullMarked
package onsite.labs.rules.growingcache;

import org.jspecify.annotations.NullMarked;
