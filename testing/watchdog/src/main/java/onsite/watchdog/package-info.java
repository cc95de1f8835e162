/// Ends a test process that hangs. Every module with tests depends on this one, so its own test,
/// `WatchdogTest`, is in `app`.
@NullMarked
package onsite.watchdog;

import org.jspecify.annotations.NullMarked;
