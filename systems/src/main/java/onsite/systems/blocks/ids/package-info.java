/// Ids that many servers issue without coordination: unguessable codes, and time-ordered ids.
@NullMarked
package onsite.systems.blocks.ids;

import org.jspecify.annotations.NullMarked;
