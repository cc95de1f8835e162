/// A hash ring with virtual nodes: spreads keys over servers so that few of them move when a server joins or leaves.
@NullMarked
package onsite.systems.blocks.consistenthashing;

import org.jspecify.annotations.NullMarked;
