/// The `write-later` lab. Start with [WriteBehindRules]; [ViewCountChecker] compares views with the database.
@NullMarked
package onsite.labs.rules.writelater;

import org.jspecify.annotations.NullMarked;
