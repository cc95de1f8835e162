/// Bug squashes: debugging exercises with an unfamiliar program, a user's bug report, and hidden tests.
///
/// In: the folders of `content/squash`, which [SquashCatalog] loads as [BugSquash]es, and a changed program. Out: a
/// judgement from [SquashGrader], which never contains a hidden test's input or output. [SquashCheck] verifies that the
/// tests tell correct fixes from wrong ones.
@NullMarked
package onsite.codebase.squash;

import org.jspecify.annotations.NullMarked;
