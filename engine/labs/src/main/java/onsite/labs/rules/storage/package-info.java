/// The `power-failure`, `lsm-tree` and `b-tree` labs, which share [StoreRules]. [StoreHistoryChecker] checks the
/// responses, and [DiskCostChecker] the bytes read, written and stored.
@NullMarked
package onsite.labs.rules.storage;

import org.jspecify.annotations.NullMarked;
