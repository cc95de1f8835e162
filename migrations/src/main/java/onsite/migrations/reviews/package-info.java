/// Turns the reviews of five programs, which format 234 no longer has, into retired sessions. Start with
/// [ProgramReviewConversion].
@NullMarked
package onsite.migrations.reviews;

import org.jspecify.annotations.NullMarked;
