/// The `only-one-writer` lab. [LeaseRules] checks runs with [LeaseChecker] and [FencingChecker].
@NullMarked
package onsite.labs.rules.onlyonewriter;

import org.jspecify.annotations.NullMarked;
