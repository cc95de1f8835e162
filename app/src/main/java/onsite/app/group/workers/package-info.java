/// Judges a group's submissions: in `onsite worker`, and inside a group's server.
///
/// In: jobs from PostgreSQL ([onsite.app.platform.submissions.JudgeJobQueue]), through db-scheduler. Out: progress
/// signals,
/// and judgements in the database. A worker reads code, but never learns whose it is.
///
/// Start with [JudgeWorker]. It has one [JobPoller] for timed programs and one for the others, and runs each job as a
/// [JudgingJobAttempt]. [WorkerHealth] decides whether the machine caused a verdict, and which jobs it can still take.
/// [WorkerToolchains] decides whether its compilers and runtimes are the group's.
///
/// Refuses to run without a sandbox. Never takes a job of another [BuildFingerprint], or one whose toolchain it lacks
/// or has in another release.
@NullMarked
package onsite.app.group.workers;

import org.jspecify.annotations.NullMarked;
