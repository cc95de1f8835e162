/// Formats counts, times, sizes and lists for people, in the same way in every module ([HumanFormat]), and
/// measures how far a typo is from a word ([EditDistance]).
@NullMarked
package onsite.exercise.text;

import org.jspecify.annotations.NullMarked;
