/// The DSL in which a package's `Tests.java` defines its tests: edge cases with a reason each, families of random
/// inputs, a scale family of growing inputs, input validation and, if several answers are right, a checker.
///
/// Runs inside the sandbox, in the author worker. Everything is seeded: the same package gives the same tests.
@NullMarked
package onsite.tests;

import org.jspecify.annotations.NullMarked;
