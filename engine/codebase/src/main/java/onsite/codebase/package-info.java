/// Shared code for exercises set in an existing multi-file program.
///
/// A [Codebase] is such a program, and a [LinePatch] is a patch to it. A [CompiledCodebase] compiles it with the
/// program runner and runs [StdioTestCase]s, which feed standard input and compare standard output. [ProgramCrash]
/// explains an abnormal exit. [ExerciseFolderReader] reads an exercise's files from the content folder.
///
/// This package is independent of exercise types. Bug squashes are in `onsite.codebase.squash`, and AI-assisted rounds
/// in `onsite.codebase.assisted`.
@NullMarked
package onsite.codebase;

import org.jspecify.annotations.NullMarked;
