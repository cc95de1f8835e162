/// Derives inputs that aim at two common mistakes, which random tests rarely expose.
///
/// Takes a problem's other tests, and returns inputs as JSON. [MarkerInputs] puts in the values that programs use to
/// mean "nothing here". [PaddedInputs] moves a small input to one end of a long, dull one. Both are deterministic, and
/// neither knows the constraints: `onsite.judge.tests.TargetedTests` asks the package's `valid` and its reference.
@NullMarked
package onsite.judge.targeted;

import org.jspecify.annotations.NullMarked;
