/// The tests of a problem: its `Tests.java` generates the inputs, its reference solution provides the answers, and both
/// are cached. [TestGenerator] makes those that a verdict needs first, and the follow-up tests later.
/// [CpuLimitCalibrator] sets the time limit, as a multiple of the reference's time on this machine.
///
/// `Tests.java` runs in its own sandboxed process, because people share problems: inside the server, a single
/// `System.exit` or infinite loop would stop everything.
@NullMarked
package onsite.judge.tests;

import org.jspecify.annotations.NullMarked;
