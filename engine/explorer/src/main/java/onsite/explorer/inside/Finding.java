package onsite.explorer.inside;

import java.util.List;
import java.util.stream.Stream;

/// A run that shows a bug.
///
/// @param name in a few words, such as `Deadlock`
/// @param sentence what happened; empty for wrong output, which `Report` puts into words
/// @param facts more lines for `Report`, each as its fields
record Finding(String name, String sentence, Program.Run run, List<Worker> stuck, List<List<String>> facts) {
    Finding(String name, String sentence, Program.Run run, List<Worker> stuck) {
        this(name, sentence, run, stuck, List.of());
    }

    Finding with(List<List<String>> facts) {
        return new Finding(name, sentence, run, stuck, facts);
    }

    /// The facts about wrong output.
    static List<List<String>> output(List<String> printed, List<String> expected) {
        return List.of(
                Stream.concat(Stream.of("printed"), printed.stream()).toList(),
                Stream.concat(Stream.of("expected"), expected.stream()).toList());
    }
}
