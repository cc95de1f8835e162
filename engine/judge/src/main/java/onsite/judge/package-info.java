/// Turns a submission into a [onsite.exercise.Judgement]. Independent of HTTP, users and the database.
///
/// [JudgingPipeline] takes one submission from source code to verdict: it compiles the code, runs it on the tests in a
/// sandbox, and compares the answers outside. Expected answers never enter the sandbox. [VerdictBuilder] decides the
/// verdict and writes the failure message. [TimeoutRecheck] decides whether slow code with the right complexity passes,
/// [QuadraticTimeCheck] rejects fast code with the wrong one, and [BannedTechniqueCheck] rejects what the statement
/// forbids. All of that covers the problem's standard version; [FollowUpQuestionFinder] tries accepted code on what
/// goes beyond it. Only then does `onsite.judge.explain` look for an explanation, which never changes the verdict: the
/// smallest failing input, and how time and memory grow. The `app` module formats that as a sentence.
/// [MistakeMatcher] finds the known mistakes that a submission behaves like. [SolutionVersions] decides which of
/// several solutions in one file is judged.
///
/// [ProblemWarmup] generates tests and measures time limits as soon as somebody opens a problem.
/// [onsite.runner.ProgramRunner] schedules the submissions.
///
/// Runs on platform threads: reading from a process blocks the carrier of a virtual thread, and a few such reads would
/// stop every other virtual thread.
@NullMarked
package onsite.judge;

import org.jspecify.annotations.NullMarked;
