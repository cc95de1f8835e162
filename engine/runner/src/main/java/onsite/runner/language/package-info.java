/// The parts that all languages share: how one is described, detected, compiled and started. Each language has its own
/// package beside this one.
///
/// To add a language:
///
/// - Add a constant to [onsite.exercise.Language].
/// - Write a package like [onsite.runner.node]: a [LanguageDefinition], an [Installation], and a harness that
///   reads the tests, calls the submission and writes its answers. [onsite.runner.wire] describes their format.
/// - Add the definition to [LanguageRegistry], and a program to the resources of [onsite.runner.selftest].
@NullMarked
package onsite.runner.language;

import org.jspecify.annotations.NullMarked;
