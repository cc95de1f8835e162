package onsite.runner.language;

import java.io.IOException;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;

/// Compiles and runs function-style submissions in one language. Thread-safe.
public interface LanguageSupport extends AutoCloseable {
    Language language();

    Toolchain toolchain();

    /// The installation that compiles solutions right now. It's another one after the toolchain has changed.
    ///
    /// @throws IOException if none works
    default LanguageSupport current() throws IOException, InterruptedException {
        return this;
    }

    /// Compiles a submission, if the language needs that.
    ///
    /// @throws IOException if Onsite itself failed
    Compilation<Program> compile(Submission submission, Signature signature) throws IOException, InterruptedException;

    /// Compiles a submission so that its harness can record it. See [LanguageDefinition#hasRecorder].
    default Compilation<Program> compileForRecording(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        return compile(submission, signature);
    }

    /// Warms up, so that the first submission is as fast as later ones. May take a long time.
    void warmUp() throws IOException, InterruptedException;

    @Override
    default void close() {}
}
