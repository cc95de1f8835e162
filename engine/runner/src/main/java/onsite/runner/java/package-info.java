/// Java: its toolchain, its warm compilers and its starter code. [JavaLanguage] is the way in.
///
/// [onsite.harness] decides which names a solution may use, and adds the usual imports and `PairShim`.
@NullMarked
package onsite.runner.java;

import org.jspecify.annotations.NullMarked;
