/// A built-in submission that warms up a worker before it reports that it's ready.
@NullMarked
package onsite.harness.rehearsal;

import org.jspecify.annotations.NullMarked;
