/// The `only-one-writer` lab. [OnlyOneWriterRules] checks runs with [LeaseChecker] and [FencingChecker].
@NullMarked
package onsite.labs.rules.onlyonewriter;

import org.jspecify.annotations.NullMarked;
