package onsite.app.exercises.objectdesign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A candidate's parking lot in Java. Each stage's folder needs only the files that differ from the stage before.
public enum StagedSolution {
    CLASS_FOR_EACH_IDEA("class-for-each-idea"),
    ONE_TIDY_CLASS("one-tidy-class"),
    COPY_PER_STAGE("copy-per-stage");

    private final String folder;

    StagedSolution(String folder) {
        this.folder = folder;
    }

    /// All files at a stage, by name.
    public Map<String, String> at(int stage) throws IOException {
        var files = new TreeMap<String, String>();
        for (int number = 1; number <= stage; number++) {
            Path path = Path.of("src/test/resources/onsite/app/exercises/objectdesign", folder, String.valueOf(number));
            try (Stream<Path> all = Files.list(path)) {
                for (Path file : all.toList()) {
                    files.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return files;
    }
}
