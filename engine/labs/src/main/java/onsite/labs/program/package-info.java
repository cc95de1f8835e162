/// Runs a candidate's class in the sandbox, in lockstep with simulated runs.
///
/// In: a [Source]. [RealWorld] rejects nondeterministic APIs, and [Build] compiles the source with the driver for its
/// language, which is a resource of this package. Out: a [Program] that executes runs.
@NullMarked
package onsite.labs.program;

import org.jspecify.annotations.NullMarked;
