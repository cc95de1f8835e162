/// Best-effort broadcast to all servers, over UDP or Redis.
@NullMarked
package onsite.systems.blocks.broadcast;

import org.jspecify.annotations.NullMarked;
