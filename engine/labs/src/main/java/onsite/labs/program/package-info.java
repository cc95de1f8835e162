/// Runs a candidate's class in the sandbox, in lockstep with simulated runs.
///
/// In: a [LabSource]. [NondeterminismCheck] rejects nondeterministic APIs, and [LabCompiler] compiles the source with
/// the driver for its language, which is a resource of this package. Out: a [LabProcess] that executes runs.
/// [ConstantScanner] finds the numbers in the source.
@NullMarked
package onsite.labs.program;

import org.jspecify.annotations.NullMarked;
