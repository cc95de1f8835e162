/// The `old-price` lab. Start with [OldPriceRules]; [PriceChecker] finds stale prices and needless queries.
@NullMarked
package onsite.labs.rules.oldprice;

import org.jspecify.annotations.NullMarked;
