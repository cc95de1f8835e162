/// The `two-banks` lab. [TwoBanksRules] checks progress, and [BalanceChecker] checks atomicity.
@NullMarked
package onsite.labs.rules.twobanks;

import org.jspecify.annotations.NullMarked;
