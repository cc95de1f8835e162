package onsite.labs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Language;
import onsite.labs.program.LabSource;
import onsite.labs.world.BaselineResult;
import onsite.labs.world.LabRules;
import onsite.labs.world.Story;

/// One stage of a lab: a new requirement from the interviewer.
///
/// @param number from 1
/// @param title the interviewer's line
/// @param statement Markdown
/// @param hints Markdown, the gentlest first
/// @param solutions one for each language
/// @param measured the Java solution's measurements, by label
public record LabStage(
        int number,
        String title,
        String statement,
        List<String> hints,
        LabRules rules,
        Map<Language, LabSource> solutions,
        List<Broken> broken,
        Map<String, Double> measured,
        List<Alternative> alternatives) {

    /// Another passing design, for candidates to compare theirs with.
    ///
    /// @param file such as `write-through.py`
    /// @param about how it works, from its first line
    /// @param measured its measurements, by label; empty until they're recorded
    public record Alternative(String file, String about, LabSource source, Map<String, Double> measured) {
        public Alternative {
            measured = Map.copyOf(measured);
        }

        /// Such as `Write-through`.
        public String name() {
            return Character.toUpperCase(file.charAt(0)) + file.substring(1, file.lastIndexOf('.'));
        }
    }

    /// A sample solution with a typical bug.
    ///
    /// @param file such as `sends-once.py`
    /// @param about the bug, from its first line
    /// @param story its shortest failing story; empty until it's recorded
    public record Broken(String file, String about, LabSource source, Optional<Story> story) {
        public String storyFile() {
            return recordedFor(file);
        }
    }

    public LabStage {
        hints = List.copyOf(hints);
        solutions = Map.copyOf(solutions);
        broken = List.copyOf(broken);
        measured = Map.copyOf(measured);
        alternatives = List.copyOf(alternatives);
    }

    /// Returns the name of the JSON file recorded for a broken version or an alternative.
    static String recordedFor(String file) {
        return file.substring(0, file.lastIndexOf('.')) + ".json";
    }

    /// Returns the baselines shown next to a candidate's measurements: alternatives, then real systems.
    public List<BaselineResult> benchmarks() {
        return Stream.concat(
                        alternatives.stream().map(it -> new BaselineResult(it.name(), it.measured())),
                        rules.benchmarks().stream())
                .toList();
    }

    /// Returns the regression stories recorded for the broken versions.
    public List<Story> known() {
        return broken.stream().flatMap(each -> each.story().stream()).toList();
    }
}
