package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Store;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The log of what is done can be written step by step, or from the other logs at once.
class DoneTest {
    private static final int STEPS = 90;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyHistoryIsRememberedAlikeAfterAnUpdate(long seed) throws Exception {
        Path file = directory.resolve("onsite.db");
        PracticeSnapshot expected;
        try (Store store = Store.open(file)) {
            var candidate = new RandomPractice(store, seed);
            candidate.go(STEPS);
            expected = candidate.remembered();
            long newest = new PracticeEntryLog(store.journal()).newest();
            assertThat(RandomPractice.history(store).now()).isEqualTo(expected);
            assertThat(new PracticeEntryLog(store.journal()).newest())
                    .as("nothing was missing")
                    .isEqualTo(newest);
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.execute("delete from entries where kind = 'done' and id not like '%@%'");
        }
        try (Store store = Store.open(file)) {
            assertThat(RandomPractice.history(store).now()).isEqualTo(expected);
        }
    }
}
