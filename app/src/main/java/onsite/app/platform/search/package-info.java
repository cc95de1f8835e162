/// Finds exercises by the words that somebody types.
///
/// [ExerciseSearch] matches and ranks them, each as a [SearchDocument], and [SearchExcerpt] shows where one matched.
/// [SearchIndex] finds the user's own exercises without looping over all of them.
@NullMarked
package onsite.app.platform.search;

import org.jspecify.annotations.NullMarked;
