package onsite.concurrency.inside;

import java.util.List;
import java.util.stream.Stream;

/// A bug, with the run that shows it.
///
/// @param name the kind of bug, such as `Deadlock`
/// @param sentence the observed behavior; empty for wrong output, which is described outside the sandbox
/// @param facts extra output lines, each as a list of fields
record ConcurrencyBug(
        String name, String sentence, TestProgram.Run run, List<SimulatedThread> stuck, List<List<String>> facts) {
    ConcurrencyBug(String name, String sentence, TestProgram.Run run, List<SimulatedThread> stuck) {
        this(name, sentence, run, stuck, List.of());
    }

    ConcurrencyBug with(List<List<String>> facts) {
        return new ConcurrencyBug(name, sentence, run, stuck, facts);
    }

    /// Builds the `printed` and `expected` output lines.
    static List<List<String>> output(List<String> printed, List<String> expected) {
        return List.of(
                Stream.concat(Stream.of("printed"), printed.stream()).toList(),
                Stream.concat(Stream.of("expected"), expected.stream()).toList());
    }
}
