/// Parses money, counts, percentages, dates, times, durations and names as people type them.
///
/// [onsite.career.typed.InputParser] has a method for each kind of value, and every form, file and command uses it.
/// Text goes in, and a [onsite.career.typed.ParseResult] comes out: the value, a question if the text is ambiguous, or
/// an error that names the cause. It never guesses.
@NullMarked
package onsite.career.typed;

import org.jspecify.annotations.NullMarked;
