/// Code reviews: candidates read three pull requests, and decide whether to merge each.
///
/// [ChangeSessionType] serves the pull requests of `onsite.codebase.change`. [ChangeActions] takes comments and their
/// proofs, and [CommentSubjects] has a model or a friend check the comments that have none.
@NullMarked
package onsite.app.exercises.codereview;

import org.jspecify.annotations.NullMarked;
