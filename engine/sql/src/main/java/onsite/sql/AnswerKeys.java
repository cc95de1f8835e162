package onsite.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import onsite.catalog.file.Sha256Builder;
import onsite.runner.ProgramRunner;
import onsite.runner.sandbox.CacheFile;

/// Runs an exercise's reference, and keeps its answers in the cache, which no sandbox can see.
record AnswerKeys(SqlExercise exercise, ProgramRunner runner) {
    /// Raise it when cases are generated or stored differently.
    private static final int FORMAT = 2;

    interface Maker<K> {
        K make() throws IOException;
    }

    /// @param type a record that survives JSON
    <K extends Record> K get(Class<K> type, Maker<K> maker) throws IOException {
        String version = new Sha256Builder()
                .add(FORMAT
                        + Arrays.toString(type.getRecordComponents())
                        + runner.postgres().toolchain().version()
                        + Session.TEMPLATE)
                .add(exercise.settings().toString() + exercise.cases() + exercise.files() + exercise.reference())
                .hex();
        Path file = runner.cache().resolve("sql").resolve(exercise.slug() + "-" + version.substring(0, 16) + ".json");
        CacheFile.makeOnce(file, () -> CacheFile.write(file, Exhibit.JSON.writeValueAsBytes(maker.make())));
        return Exhibit.JSON.readValue(Files.readAllBytes(file), type);
    }

    Script reference() {
        return Script.of(exercise.reference());
    }

    /// @param large as for [Session#recipe]
    Session trusted(boolean large) throws IOException {
        return Session.open(runner.postgres(), Session.recipe(exercise, large), Duration.ofMinutes(2));
    }
}
