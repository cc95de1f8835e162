package onsite.app.platform.lifecycle;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import onsite.catalog.Diagnostics;
import onsite.catalog.yaml.YamlBinder;
import onsite.codebase.ExerciseFolderReader;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// An exercise's file in `content/interview/briefs`, whose README describes the format.
public record BriefFile(List<Stage> stages) {
    /// Each stage has this many numbers for its facts.
    static final int FACTS_MAX = 100;

    public record Stage(String approach, List<Question> facts, List<String> hints, List<Question> followUps) {
        static final Stage EMPTY = new Stage("", List.of(), List.of(), List.of());
    }

    /// @param folder of the exercise's type, such as `labs`
    /// @param stages how many the exercise has
    /// @return empty if the file is missing or invalid
    static Optional<BriefFile> read(Path content, String folder, Slug slug, int stages, Diagnostics diagnostics) {
        Path briefs = Path.of("interview", "briefs", folder);
        String name = slug.text() + ".yaml";
        if (!Files.exists(content.resolve(briefs).resolve(name))) {
            return Optional.empty();
        }
        return new ExerciseFolderReader(content, briefs, diagnostics).read(reader -> {
            var binder = new YamlBinder(reader::mistake);
            List.of("facts", "hints", "followUps", "phrasings").forEach(key -> binder.defaultValue(key, List.of()));
            Optional<BriefFile> brief = binder.read(reader.text(name), BriefFile.class);
            brief.ifPresent(it -> it.check(stages, reader));
            return brief;
        });
    }

    private void check(int expected, ExerciseFolderReader reader) {
        if (stages.size() != expected) {
            reader.mistake(
                    1,
                    "the exercise has %s, but this brief has %s: write one entry for each stage"
                            .formatted(HumanFormat.count(expected, "stage"), stages.size()));
        }
        if (stages.stream().anyMatch(stage -> stage.facts().size() > FACTS_MAX)) {
            reader.mistake(1, "a stage can have up to " + FACTS_MAX + " facts: remove some");
        }
    }
}
