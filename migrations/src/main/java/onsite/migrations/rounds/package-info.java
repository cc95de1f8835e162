/// Converts mock rounds, and stores the conversations, points and advice that older versions computed each time. Start
/// with [RoundConversion].
@NullMarked
package onsite.migrations.rounds;

import org.jspecify.annotations.NullMarked;
