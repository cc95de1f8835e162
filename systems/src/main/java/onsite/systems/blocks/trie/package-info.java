/// Prefix autocomplete.
@NullMarked
package onsite.systems.blocks.trie;

import org.jspecify.annotations.NullMarked;
