/// A model checker that runs inside the sandbox and explores the thread interleavings of a small program. Uses only the
/// JDK.
///
/// [Main] receives compiled classes and prints what it found. The classes are instrumented first, so that every shared
/// memory access, lock and call to `java.util.concurrent` goes through [Hooks]. Threads are virtual threads on our own
/// scheduler and run one at a time, so the same choices always produce the same run.
///
/// [InterleavingExplorer] decides which interleavings to try, and [BugClassifier] classifies the bugs. To support
/// another part of the JDK, add a method to [StandIns]. The Python equivalents are `explore.py`, `diagnosis.py` and
/// `standins.py`; the Go ones are `explore.go`, `diagnosis.go` and `weaver/names.go`.
@NullMarked
package onsite.concurrency.inside;

import org.jspecify.annotations.NullMarked;
