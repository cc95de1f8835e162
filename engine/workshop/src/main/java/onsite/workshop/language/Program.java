package onsite.workshop.language;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Limits;
import onsite.exercise.Signature;
import onsite.workshop.sandbox.SandboxedProcess;

/// A submission that is ready to run, any number of times, each time in a fresh process.
public interface Program extends AutoCloseable {

    /// Returns a process that waits for its [#header]. It's prestarted if the language benefits from that.
    SandboxedProcess start(Limits limits) throws IOException, InterruptedException;

    /// The signature that it was compiled for.
    Signature signature();

    /// The lines that come before the tests, each ended by a newline.
    String header(String nonce);

    /// Builds the submission again with slow checks that name the line of a mistake, if the language has such a build.
    /// The caller closes it.
    default Optional<Program> checked() throws IOException, InterruptedException {
        return Optional.empty();
    }

    /// The submission's compile errors, if this program was built from an approximation of it. If such a program fails,
    /// the approximation may be at fault, so the candidate gets these errors instead.
    default List<CompilerMessage> errorsAsWritten() {
        return List.of();
    }

    /// Deletes the build output, if there is any on disk.
    @Override
    default void close() {}
}
