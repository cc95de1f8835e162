/// The interview loop that a candidate prepares for: a company's rounds, and the skill that each one tests.
@NullMarked
package onsite.coach.loop;

import org.jspecify.annotations.NullMarked;
