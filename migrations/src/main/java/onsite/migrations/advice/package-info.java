/// Turns what formats 226 to 232 stored about a candidate's words (readings, a model's coaching, marks in a story) into
/// the Markdown of one debrief. Start with [Advice]. The resources have the rubrics and habits in the words of that
/// time.
@NullMarked
package onsite.migrations.advice;

import org.jspecify.annotations.NullMarked;
