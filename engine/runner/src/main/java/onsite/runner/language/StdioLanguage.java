package onsite.runner.language;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;

/// Builds programs that read standard input and write standard output. Thread-safe.
public interface StdioLanguage {

    /// Installation advice if this language is missing on this machine.
    default Optional<String> missing() {
        return Optional.empty();
    }

    /// @param files sources by name, including the files they include
    /// @param entry the class or file to start; empty for the default
    /// @param memoryBytes that a run may use
    /// @throws IOException if Onsite itself failed
    Compilation<StdioProgram> build(SortedMap<String, String> files, Optional<String> entry, long memoryBytes)
            throws IOException, InterruptedException;
}
