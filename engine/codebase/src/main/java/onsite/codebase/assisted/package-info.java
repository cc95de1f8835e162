/// AI-assisted rounds: an hour in an unfamiliar codebase, with a scripted assistant that is sometimes wrong.
///
/// In: the folders of `content/assisted`, which [AssistedFiles] loads as [Assisted] exercises, and a candidate's files.
/// Out: a [TestRun] from the [Tester], which always uses the exercise's own tests and test runner. [AssistedCheck]
/// verifies each [Proposal]'s claims. [Dialect] holds everything language-specific.
@NullMarked
package onsite.codebase.assisted;

import org.jspecify.annotations.NullMarked;
