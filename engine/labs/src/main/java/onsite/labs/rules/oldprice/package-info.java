/// The `old-price` lab. Start with [CacheInvalidationRules]; [PriceChecker] finds stale prices and needless queries.
@NullMarked
package onsite.labs.rules.oldprice;

import org.jspecify.annotations.NullMarked;
