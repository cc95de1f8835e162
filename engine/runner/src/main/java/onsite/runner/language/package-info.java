/// Language support: how each language is detected, compiled, started and driven, and its starter code. Pasted
/// solutions work unchanged: [GoEntryPointFinder], [onsite.harness] (Java) and `harness.py` decide which method and
/// class names are accepted; [GoImportFixer], the Java harness and `harness.py` add the usual imports.
///
/// `imported` in `harness.py` decides which non-standard libraries a Python submission can import. [GoGodsCollections]
/// does that for Go, and `PairShim` for Java.
///
/// To add a language:
///
/// - Add a constant to [onsite.exercise.Language].
/// - Write a package like [onsite.runner.node]: a [LanguageDefinition], an [Installation], and a harness that
///   reads the tests, calls the submission and writes its answers. [onsite.runner.wire] describes their format.
/// - Add the definition to [LanguageRegistry], and a program to the resources of [onsite.runner.selftest].
///
/// To test another version of Go, name its folder: `mvn -pl engine/judge -am test
/// -Dsurefire.failIfNoSpecifiedTests=false -Dtest=JudgeTest -Donsite.go=/usr/lib/go-1.19`
@NullMarked
package onsite.runner.language;

import org.jspecify.annotations.NullMarked;
