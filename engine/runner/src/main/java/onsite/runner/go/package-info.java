/// Go: its toolchain, its starter code, and the code that calls a submission. [GoLanguage] is the way in.
///
/// [GoEntryPointFinder] decides which names a solution may use, [GoImportFixer] adds missing imports, and
/// [GoGodsCollections] decides which other libraries it can import. The standard library's names come from the
/// toolchain's own sources: see [GoStandardPackage]. [GoNodeImports] replaces the nodes that pasted code imports from
/// its own project.
///
/// To test another version of Go, name its folder: `mvn -pl engine/judge -am test
/// -Dsurefire.failIfNoSpecifiedTests=false -Dtest=JudgeTest -Donsite.go=/usr/lib/go-1.27`
@NullMarked
package onsite.runner.go;

import org.jspecify.annotations.NullMarked;
