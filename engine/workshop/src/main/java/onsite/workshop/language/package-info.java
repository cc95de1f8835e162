/// The languages: how each is found on the machine, compiled, started and spoken to, and what its
/// starter code looks like. Pasted solutions work unchanged: `GoCallees`, `EntrySearch` (Java) and
/// `harness.py` decide which names of methods and classes are accepted; `GoHead`, `UsualImports`
/// and `harness.py` add the usual imports.
///
/// `imported` in `harness.py` decides which libraries a submission in Python can import beside the
/// standard ones. `GoGods` does that for Go, and `UsualPair` for Java.
///
/// To add a language:
///
/// - Add a constant to [onsite.exercise.Language].
/// - Implement [LanguageSupport], and add it to the list in [onsite.workshop.Workshop].
/// - Write the starter code, and add it to [Starters].
/// - Write a harness that reads the tests, calls the submission and writes its answers.
///   [onsite.workshop.wire] describes their format.
/// - Add an accepted solution to every problem.
///
/// To test another version of Go, name its folder: `mvn -pl engine/judge -am test
/// -Dsurefire.failIfNoSpecifiedTests=false -Dtest=JudgeTest -Donsite.go=/usr/lib/go-1.19`
@NullMarked
package onsite.workshop.language;

import org.jspecify.annotations.NullMarked;
