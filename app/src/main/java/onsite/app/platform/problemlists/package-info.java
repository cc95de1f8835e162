/// Lists of coding problems, and the search for exercises.
///
/// A [ProblemList] is a company's, the candidate's own, or a [CuratedProblemList] such as Blind 75. Its rows include
/// each [MissingProblem]. [FilteredProblemList] applies a query to one, and [RandomProblemPicker] draws from the
/// result. `platform/practice` counts the progress.
///
/// [ExerciseSearch] matches and ranks exercises, each as a [SearchDocument], and [SearchExcerpt] shows where one
/// matched. [SearchIndex] finds the user's own exercises without looping over all of them.
@NullMarked
package onsite.app.platform.problemlists;

import org.jspecify.annotations.NullMarked;
