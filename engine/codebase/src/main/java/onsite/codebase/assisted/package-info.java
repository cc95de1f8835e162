/// AI-assisted rounds: an hour in an unfamiliar codebase, with a scripted assistant that is sometimes wrong.
///
/// In: the folders of `content/assisted`, which [AssistedCatalog] loads as [AssistedExercise] exercises, and a
/// candidate's files. Out: a [TestRun] from the [AssistedTestRunner], which always uses the exercise's own tests and
/// test runner. [AssistedCheck] verifies each [ProposedEdit]'s claims. [TestConventions] holds everything
/// language-specific.
@NullMarked
package onsite.codebase.assisted;

import org.jspecify.annotations.NullMarked;
