package onsite.runner.language;

import java.util.List;
import onsite.exercise.Judgement.CompilerMessage;

/// The result of a compilation.
///
/// @param <P> the type of the runnable program
public sealed interface Compilation<P extends AutoCloseable> {

    /// A successful compilation. The receiver closes the program.
    record Done<P extends AutoCloseable>(P program) implements Compilation<P> {}

    /// A compile error.
    ///
    /// @param messages at least one
    record Rejected<P extends AutoCloseable>(List<CompilerMessage> messages) implements Compilation<P> {
        public Rejected {
            messages = List.copyOf(messages);
        }

        public static <P extends AutoCloseable> Rejected<P> because(String file, String message) {
            return new Rejected<>(List.of(new CompilerMessage(file, 0, 0, true, message)));
        }
    }
}
