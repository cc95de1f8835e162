/// Accepts submissions, and has them judged.
///
/// In: a [onsite.exercise.Submission] with its [onsite.exercise.TestScope]. Out: an id as soon as the submission is
/// stored, events while it's judged ([SubmissionEvent]), and its judgement. `onsite.app.platform.report` shows it.
///
/// A submission survives a crash, because it's stored before it's acknowledged. [SubmissionService] resumes interrupted
/// judging after the next start, or another server on the same data folder does.
///
/// In a group, submissions are queued in PostgreSQL instead, and workers judge them ([DatabaseJudgingQueue]).
///
/// Each exercise type has its own [onsite.exercise.Grader]. All of them return a [onsite.exercise.Judgement]: whatever
/// the exercise, code compiles or doesn't, passes some tests, and has a first failure. So every type gets events,
/// history, the result page and ratings without more code.
///
/// While a mock round asks for an exercise, [EarlierWorkLock] hides its earlier submissions and drafts.
///
/// Rejects new submissions while too many are waiting, or while Onsite shuts down.
@NullMarked
package onsite.app.platform.submissions;

import org.jspecify.annotations.NullMarked;
