/// The exercises that one person can choose from, of every type, and what they've done with them.
///
/// [ExerciseRegistry] finds an exercise by its id, and knows its address. An [ExercisesOfType] has the exercises of one
/// type, and a [PracticeArea] the types that share a list. [PracticeMenu] folds the areas that no interview needs.
/// [LazyContent] reads a type's content on first use.
///
/// [ProblemLookup] finds coding problems, including those that a person has pasted. [LessonCatalog] finds the [Lesson]
/// for an exercise.
///
/// [PracticeEntryLog] stores rated attempts, and [HintLog] the hints, solutions and tutoring that a person has had.
/// `onsite.app.platform.practice` works out from these what they remember, and the [Recommendation] that `next.jte`
/// shows.
@NullMarked
package onsite.app.platform.registry;

import org.jspecify.annotations.NullMarked;
