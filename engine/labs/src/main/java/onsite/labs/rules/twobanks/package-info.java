/// The `two-banks` lab. [BankTransferRules] checks progress, and [BalanceChecker] checks atomicity.
@NullMarked
package onsite.labs.rules.twobanks;

import org.jspecify.annotations.NullMarked;
