/// The code that runs inside the sandbox: one worker runs a Java submission, one compiles, and one runs a problem's
/// `Tests.java`. Each is a separate JVM that speaks a line protocol over its standard streams. [EntryPointFinder]
/// decides which method of a submission to call, and [DefaultImports] adds imports to pasted solutions.
///
/// It shares an address space with untrusted code, so it holds no expected answer, no path, and no secret but the nonce
/// of its own run.
///
/// Every verdict needs a new JVM, so this package depends only on the JDK and the domain model, and starts from an AOT
/// cache. It avoids `switch` over types, because each one takes a millisecond to bootstrap.
@NullMarked
package onsite.harness;

import org.jspecify.annotations.NullMarked;
