/// The `whos-alive` lab. [FailureDetectorStoryGenerator] writes the stories, and [FailureDetectorRules] checks the
/// lists.
@NullMarked
package onsite.labs.rules.whosalive;

import org.jspecify.annotations.NullMarked;
