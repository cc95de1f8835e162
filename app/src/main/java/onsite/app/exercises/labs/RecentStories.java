package onsite.app.exercises.labs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.text.JudgementJson;
import onsite.exercise.Judgement;

/// The latest stories that failed in the terminal, where `judge` stores no submission that `lab replay` could name.
///
/// @param home Onsite's data folder
record RecentStories(Path home) {
    private static final int KEPT = 20;

    /// @return its ID; empty if it has no story, or can't be saved
    Optional<String> keep(Judgement judgement) {
        Optional<String> id = LabReport.story(judgement)
                .map(story -> "%08x".formatted((judgement.exercise().text() + story).hashCode()));
        try {
            if (id.isPresent()) {
                Path folder = Files.createDirectories(home.resolve("stories"));
                Files.writeString(
                        folder.resolve(id.get() + ".json"),
                        JudgementJson.write(judgement).toString());
                prune(folder);
            }
            return id;
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void prune(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> old = files.sorted(
                            Comparator.comparingLong(file -> -file.toFile().lastModified()))
                    .skip(KEPT)
                    .toList();
            for (Path file : old) {
                Files.deleteIfExists(file);
            }
        }
    }

    /// The file with the judgement, as `judge --json` prints it.
    Optional<Path> find(String id) {
        return Optional.of(id)
                .filter(it -> it.matches("\\p{XDigit}{8}"))
                .map(it -> home.resolve("stories").resolve(it + ".json"))
                .filter(Files::exists);
    }
}
