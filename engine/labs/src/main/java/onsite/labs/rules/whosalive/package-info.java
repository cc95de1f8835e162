/// The `whos-alive` lab. [WhosAliveStoryGenerator] writes the stories, and [WhosAliveRules] checks the lists.
@NullMarked
package onsite.labs.rules.whosalive;

import org.jspecify.annotations.NullMarked;
