/// JMH benchmarks for single calls to the building blocks.
///
/// A class `TrieBenchmark` describes the block "trie". Each method is one row of the table, so its name says what it
/// measures.
@NullMarked
package onsite.bench.blocks;

import org.jspecify.annotations.NullMarked;
