/// What a person did with an exercise, as it's stored: the rated attempts in [PracticeEntryLog], and the hints,
/// solutions and tutoring in [HintLog]. `onsite.app.platform.practice` works out what they remember from these.
@NullMarked
package onsite.app.platform.attempts;

import org.jspecify.annotations.NullMarked;
