/// The `unique-ids` lab. [UniqueIdsStoryGenerator] writes the stories, and [UniqueIdsRules] checks the IDs.
@NullMarked
package onsite.labs.rules.uniqueids;

import org.jspecify.annotations.NullMarked;
