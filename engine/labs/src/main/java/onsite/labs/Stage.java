package onsite.labs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.labs.program.Source;
import onsite.labs.world.Benchmark;
import onsite.labs.world.Rules;
import onsite.labs.world.Story;

/// What the interviewer wants now.
///
/// @param number from 1
/// @param title what they say
/// @param statement Markdown
/// @param hints Markdown, the gentlest first
/// @param solutions one for each language
/// @param measured what the solution in Java yields, by the label of each measurement
public record Stage(
        int number,
        String title,
        String statement,
        List<String> hints,
        Rules rules,
        Map<Language, Source> solutions,
        List<Broken> broken,
        Map<String, Double> measured,
        List<Alternative> alternatives) {

    /// Another design that passes, for people to compare theirs with.
    ///
    /// @param file such as `write-through.py`
    /// @param about how it works, from its first line
    /// @param measured what it yields, by the label of each measurement; empty until it's recorded
    public record Alternative(String file, String about, Source source, Map<String, Double> measured) {
        public Alternative {
            measured = Map.copyOf(measured);
        }

        /// Such as `Write-through`.
        public String name() {
            return Character.toUpperCase(file.charAt(0)) + file.substring(1, file.lastIndexOf('.'));
        }
    }

    /// A typical mistake.
    ///
    /// @param file such as `sends-once.py`
    /// @param about what's wrong, from its first line
    /// @param story its shortest; empty until it's recorded
    public record Broken(String file, String about, Source source, Optional<Story> story) {
        public String storyFile() {
            return recordedFor(file);
        }
    }

    public Stage {
        hints = List.copyOf(hints);
        solutions = Map.copyOf(solutions);
        broken = List.copyOf(broken);
        measured = Map.copyOf(measured);
        alternatives = List.copyOf(alternatives);
    }

    /// The file that Onsite writes for a broken version or an alternative.
    static String recordedFor(String file) {
        return file.substring(0, file.lastIndexOf('.')) + ".json";
    }

    /// What people see beside their own measurements: alternatives, and then real systems.
    public List<Benchmark> benchmarks() {
        return Stream.concat(
                        alternatives.stream().map(it -> new Benchmark(it.name(), it.measured())),
                        rules.benchmarks().stream())
                .toList();
    }

    /// Stories that exposed others.
    public List<Story> known() {
        return broken.stream().flatMap(each -> each.story().stream()).toList();
    }
}
