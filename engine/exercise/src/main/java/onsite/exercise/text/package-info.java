/// Formats counts, times, sizes and lists for people, in the same way in every module.
@NullMarked
package onsite.exercise.text;

import org.jspecify.annotations.NullMarked;
