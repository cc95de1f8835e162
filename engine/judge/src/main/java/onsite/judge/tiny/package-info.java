/// Bounded exhaustive testing: finds bugs that show in one small input out of thousands.
///
/// Takes a signature and the package's own small tests. Returns thousands of valid inputs and, once the reference has
/// answered them, the few hundred that every verdict runs. Deterministic for a package. Start with
/// [TinyInputGenerator], then read [TinyTestSelector].
///
/// [InputEnumerator] lists inputs by type, in each [EnumerableSequenceKind], from the values in a [ParameterDomain].
/// [InputMutator] mutates the package's own tests, which also works if few inputs are valid. Neither knows the
/// constraints: the package's `valid` decides.
@NullMarked
package onsite.judge.tiny;

import org.jspecify.annotations.NullMarked;
