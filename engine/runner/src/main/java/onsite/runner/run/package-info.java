/// Runs one program on a list of inputs in one process, and records an answer, a CPU time and the output for each test,
/// and how the process ended. Never sees expected answers, and decides no verdicts.
@NullMarked
package onsite.runner.run;

import org.jspecify.annotations.NullMarked;
