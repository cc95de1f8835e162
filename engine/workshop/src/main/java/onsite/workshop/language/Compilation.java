package onsite.workshop.language;

import java.util.List;
import onsite.exercise.Judgement.CompilerMessage;

/// How a compilation ended.
///
/// @param <P> what runs the result
public sealed interface Compilation<P extends AutoCloseable> {

    /// It can be run. The receiver closes the program.
    record Done<P extends AutoCloseable>(P program) implements Compilation<P> {}

    /// The source is wrong.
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
