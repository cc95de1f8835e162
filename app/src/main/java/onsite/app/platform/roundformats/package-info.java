/// The clarifying questions of a mock round.
@NullMarked
package onsite.app.platform.roundformats;

import org.jspecify.annotations.NullMarked;
