/// Threading katas: the candidate writes a class, and Onsite finds the order of threads that breaks
/// it. Knows nothing about pages, users or the database.
///
/// In: sources and a [Kata]. Out: a [KataResult], which is passed, or a bug with the shortest order
/// that shows it. The same sources always get the same result.
///
/// Before it tries orders of threads, each explorer makes [onsite.explorer.Sequences] of calls on
/// one thread, and compares them with the reference solution. That finds broken rules, such as a
/// token that comes back too late.
///
/// [FailureWords] puts a failure into words for all languages: [Promises] picks the promise of the
/// statement that it breaks, [WrongOutput] finds the first wrong word, and [Waiting] tells why
/// threads are stuck.
///
/// What runs in the sandbox is in [onsite.explorer.inside] for Java, and in the resource folders
/// `go` and `python`. [PythonKata] and [GoKata] translate the programs of a kata. `weaver.py` lists
/// the modules of Python's standard library that a class may import, and `standins.py` replaces
/// those that depend on threads or time.
@NullMarked
package onsite.explorer;

import org.jspecify.annotations.NullMarked;
