/// The `like-counter` lab. [LikeCounterRules] writes the stories and checks the totals.
@NullMarked
package onsite.labs.rules.likecounter;

import org.jspecify.annotations.NullMarked;
