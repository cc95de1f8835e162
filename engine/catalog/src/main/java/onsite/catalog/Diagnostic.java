package onsite.catalog;

import java.nio.file.Path;

/// An error in a content file, with its fix.
///
/// @param file relative to the content folder where possible
/// @param line 1-based; 0 if the error is about the whole file, or the file is missing
/// @param message one sentence that names the offending value and the fix
public record Diagnostic(Path file, int line, String message) implements Comparable<Diagnostic> {
    @Override
    public int compareTo(Diagnostic other) {
        int byFile = file.compareTo(other.file);
        return byFile != 0 ? byFile : Integer.compare(line, other.line);
    }

    @Override
    public String toString() {
        return line == 0 ? file + ": " + message : file + ":" + line + ": " + message;
    }
}
