/// Runs one program on a list of inputs in one process, and records an answer, a CPU time and the output for each test,
/// and how the process ended. Never sees expected answers, and decides no verdicts.
///
/// [FunctionSubmissionRunner] starts a fresh process for each run. [ResumableRunner] lets a second batch of tests
/// follow the first in the same process.
@NullMarked
package onsite.runner.run;

import org.jspecify.annotations.NullMarked;
