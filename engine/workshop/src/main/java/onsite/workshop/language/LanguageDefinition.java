package onsite.workshop.language;

import java.io.IOException;
import java.util.Optional;
import onsite.exercise.Signature;

/// Everything about a language that needs no toolchain, and the way to its toolchain. [LanguageRegistry] lists them.
public interface LanguageDefinition {
    String starter(Signature signature);

    SourceSyntax syntax();

    /// Looks for the toolchain only when it's first needed.
    LanguageSupport open(LanguageHost host) throws IOException;

    /// Whether its harness can record a run for the debugger. See [onsite.workshop.recording].
    default boolean hasRecorder() {
        return false;
    }

    /// Reads why a process died from what its runtime printed.
    default Optional<Crash> crash(String printed) {
        return Optional.empty();
    }

    /// @param line in the submission
    record Crash(String message, Optional<Integer> line, boolean outOfMemory) {}
}
