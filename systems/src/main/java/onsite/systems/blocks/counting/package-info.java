/// Counters that many requests increment in memory, and that are flushed once a second.
@NullMarked
package onsite.systems.blocks.counting;

import org.jspecify.annotations.NullMarked;
