/// The parts that only a group's server needs: accounts, teaching and workers.
@NullMarked
package onsite.app.group;

import org.jspecify.annotations.NullMarked;
