package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import onsite.app.platform.registry.LessonEntries;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.JournalEntryKind.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One server reuses stamps while another writes to the same PostgreSQL database.
@Tag("slow")
class KnownStampsTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    private final String url = Databases.newPostgreSql();
    private final Store store = Store.open(url);
    private final Store other = Store.open(url);
    private final PersonId ada = store.person("Ada", NOW);

    @AfterEach
    void close() {
        store.close();
        other.close();
    }

    @Test
    void aLoopStopsAskingTheDatabase() {
        long queries = store.reusingStamps(() -> {
            long before = store.queries();
            for (int i = 0; i < 100; i++) {
                assertThat(lessons()).isEmpty();
                assertThat(new PracticeEntryLog(store.journal(ada)).newest()).isZero();
            }
            return store.queries() - before;
        });

        assertThat(queries).isLessThan(10);
    }

    @Test
    void aThreadSeesItsOwnWrites() {
        List<String> seen = store.reusingStamps(() -> {
            readTwice();
            finishLesson(store);
            return lessons();
        });

        assertThat(seen).containsExactly("caching");
    }

    @Test
    void aNewerStampNeverComesWithOlderRows() {
        List<String> seen = store.reusingStamps(() -> {
            readTwice();
            finishLesson(other);
            assertThat(store.journal(ada).newest()).isPositive();
            return lessons();
        });

        assertThat(seen).containsExactly("caching");
    }

    @Test
    void theNextPageSeesWhatOthersWrote() {
        assertThat(store.reusingStamps(this::lessons)).isEmpty();
        finishLesson(other);

        assertThat(store.reusingStamps(this::lessons)).containsExactly("caching");
    }

    /// The first read also loads the rows, which expires its stamp.
    private void readTwice() {
        assertThat(lessons()).isEmpty();
        assertThat(lessons()).isEmpty();
    }

    private void finishLesson(Store server) {
        server.journal(ada).entries(LessonEntries.KIND).put("caching", new Text("read"), NOW);
    }

    private List<String> lessons() {
        return store.journal(ada).entries(LessonEntries.KIND).current().stream()
                .map(JournalEntry::id)
                .toList();
    }
}
