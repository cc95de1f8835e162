/// The `book-a-trip` lab. Start with [TripSagaRules]; [TripChecker] compares replies with the vendors' orders.
@NullMarked
package onsite.labs.rules.bookatrip;

import org.jspecify.annotations.NullMarked;
