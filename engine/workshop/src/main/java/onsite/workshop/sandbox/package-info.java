/// Starts sandboxed processes.
///
/// In: a command, the files it may see and the resources it may use. Out: its streams, its usage and its [ExitStatus].
/// An exit status isn't a verdict yet.
///
/// [Bubblewrap] and [Seccomp] decide what the sandbox allows, and cgroups limit memory and processes.
/// `docs/security.md` explains the layers. To change a rule, first add the attack that it's about to
/// `engine/judge/src/test/resources/hostile`.
@NullMarked
package onsite.workshop.sandbox;

import org.jspecify.annotations.NullMarked;
