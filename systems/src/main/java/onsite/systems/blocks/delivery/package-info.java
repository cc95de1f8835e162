/// Exactly-once, in-order delivery over a lossy channel.
@NullMarked
package onsite.systems.blocks.delivery;

import org.jspecify.annotations.NullMarked;
