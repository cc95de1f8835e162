/// Interview questions, and exercises from other sites that candidates add themselves. Each opens
/// with a clock, and ends with the candidate's own rating.
@NullMarked
package onsite.app.exercises.questions;

import org.jspecify.annotations.NullMarked;
