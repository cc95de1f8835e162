/// Diffs of sequences, of one source file, and of a program of several files.
@NullMarked
package onsite.codebase.diff;

import org.jspecify.annotations.NullMarked;
