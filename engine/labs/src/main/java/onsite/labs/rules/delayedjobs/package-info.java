/// The `delayed-jobs` lab. [DelayedJobsRules] checks runs against [JobQueueModel].
@NullMarked
package onsite.labs.rules.delayedjobs;

import org.jspecify.annotations.NullMarked;
