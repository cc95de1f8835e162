/// Runs all untrusted programs: submissions, solutions, validators, and the code on cards. Independent of exercises,
/// tests and verdicts.
///
/// To run something, ask the [ProgramRunner] for an [ExecutionSlot], which blocks until one is free.
/// [RoundRobinUserQueue] decides the order.
///
/// ```java
/// try (Slot slot = programRunner.acquire(progress)) {
///     // compile with slot.languages(), run with slot.runner()
/// }
/// ```
///
/// - One program, to completion: [onsite.workshop.run.StdioRunner#run].
/// - Several concurrently: [onsite.workshop.run.ProgramGroup]. They can communicate through pipes or a private network,
///   and each can be killed and restarted at any time.
/// - A function, on many inputs: [onsite.workshop.run.FunctionSubmissionRunner].
@NullMarked
package onsite.workshop;

import org.jspecify.annotations.NullMarked;
