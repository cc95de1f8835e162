/// The `transactions` lab. Start with [IsolationRules]; [IsolationChecker] checks reads and commits.
@NullMarked
package onsite.labs.rules.transactions;

import org.jspecify.annotations.NullMarked;
