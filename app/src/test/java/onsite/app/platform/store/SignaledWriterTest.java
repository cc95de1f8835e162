package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.app.TestGroup;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.store.database.BackupService;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.Role;
import onsite.app.platform.web.TrashLink;
import onsite.migrations.Migrations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/// A real server gets a signal while it imports or erases. `-Dtest.moments` and `-Dtest.seed` change the sweep. The
/// first request runs undisturbed, and the moments are spread over the time that it took. Any moment has to pass.
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@ParameterizedClass
@CsvSource({"SQLITE, TERM", "SQLITE, KILL", "POSTGRESQL, TERM", "POSTGRESQL, KILL"})
class SignaledWriterTest {
    private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");
    private static final int NOTES = 1_000;
    private static final int VERSIONS = 100;

    private final Databases database;
    private final String signal;
    private final Path home;
    private final Path temporary;
    private final Random random = new Random(Long.getLong("test.seed", 1));
    private final int moments = Integer.getInteger("test.moments", 20);
    private final List<String> wrapper = new ArrayList<>(List.of("env"));
    private Map<String, String> headers = Map.of();
    private final Store store;
    private final Journal journal;
    private ServerProcess server;
    private ApiClient api;
    private Duration undisturbed = Duration.ZERO;
    private int completed;

    SignaledWriterTest(Databases database, String signal, @TempDir Path home, @TempDir Path temporary)
            throws IOException {
        this.database = database;
        this.signal = signal;
        this.home = home;
        this.temporary = temporary;
        if (database == Databases.POSTGRESQL) {
            try (var group = TestGroup.start(home, Map.of("ONSITE_JUDGING", "no"), Clock.systemUTC())) {
                wrapper.addAll(List.of("ONSITE_DATABASE=" + group.database(), "ONSITE_JUDGING=no"));
                headers = group.signedIn("Ada").headers();
                store = Store.open(group.database());
                journal = store.journal(group.member("Ada", Role.MEMBER).person());
            }
        } else {
            store = Store.open(home.resolve("onsite.db"));
            journal = store.journal();
        }
        start();
    }

    private void start() throws IOException {
        server = ServerProcess.start(home, wrapper, List.of("-Djava.io.tmpdir=" + temporary));
        api = new ApiClient(server.address(), headers);
    }

    @AfterEach
    void close() {
        server.close();
        store.close();
        System.out.printf("%s, %s: %d of %d requests took effect.%n", database, signal, completed, moments + 1);
    }

    /// Saves a win, sends the request, stops the server, and starts it again.
    ///
    /// @return whether the server acknowledged the request
    private boolean disturb(int moment, Callable<Boolean> request) throws Exception {
        assertThat(api.form("/day/wins", Map.of("text", "win " + moment)).statusCode())
                .isEqualTo(303);
        var response = new FutureTask<>(request);
        long began = System.nanoTime();
        Thread sender = Thread.startVirtualThread(response);
        if (moment == 0) {
            assertThat(response.get()).isTrue();
            undisturbed = Duration.ofNanos(System.nanoTime() - began);
        } else {
            Thread.sleep(Duration.ofNanos((long) (random.nextDouble(1.1) * undisturbed.toNanos())));
        }
        new ProcessBuilder(
                        "sh", "-c", "kill -s " + signal + " " + server.process().pid())
                .start()
                .waitFor();
        server.process().waitFor();
        sender.join();
        start();
        assertThat(journal.entries(ApplicationEntries.WIN).current()).hasSize(moment + 1);
        return response.state() == Future.State.SUCCESS && response.get();
    }

    private long rows(String idPrefix) {
        return store.number("select count(*) from entries where kind = 'note' and id like ?", idPrefix + "%");
    }

    private static boolean has(Path folder, String text) throws Exception {
        return new ProcessBuilder("grep", "-rqsF", text, folder.toString())
                        .start()
                        .waitFor()
                == 0;
    }

    @Test
    void anImportIsAllThereOrAllGone() throws Exception {
        for (int moment = 0; moment <= moments; moment++) {
            String ids = "problem:m" + moment + "-";
            String export = export(ids);

            boolean acknowledged =
                    disturb(moment, () -> api.post("/import", export).statusCode() == 200);

            long added = rows(ids);
            assertThat(added).as("moment %d", moment).isIn(acknowledged ? (long) NOTES : 0L, (long) NOTES);
            completed += added == 0 ? 0 : 1;
            assertThat(has(temporary, "xylophone")).isFalse();
        }
    }

    private static String export(String ids) {
        String entries = IntStream.range(0, NOTES)
                .mapToObj(i -> "{\"kind\": \"note\", \"id\": \"%s%d\", \"body\": {\"markdown\": \"%s\"}, \"at\": 1}"
                        .formatted(ids, i, "xylophone ".repeat(100)))
                .collect(Collectors.joining(","));
        return """
                {"format": "onsite-export", "version": %s, "entries": [%s],
                 "submissions": [], "judgements": [], "drafts": []}
                """.formatted(Migrations.NEWEST, entries);
    }

    @Test
    void anErasureIsUndoneOrFinishedByTheNextStart() throws Exception {
        var notes = journal.entries(ExerciseNote.KIND);
        var _ = notes.addMissing(
                IntStream.range(0, NOTES)
                        .boxed()
                        .collect(Collectors.toMap(
                                i -> "problem:kept-" + i, _ -> new ExerciseNote("stays ".repeat(800)))),
                NOW);
        for (int moment = 0; moment <= moments; moment++) {
            String id = "problem:m" + moment + "-secret";
            String secret = "xylophone" + moment + "x";
            journal.inTransaction(() -> IntStream.range(0, VERSIONS)
                    .forEach(i -> notes.put(id, new ExerciseNote(secret.repeat(1 + i)), NOW)));
            if (!store.isShared()) {
                store.backups().daily(store, NOW.plus(Duration.ofDays(moment)).atZone(ZoneOffset.UTC));
            }

            boolean acknowledged = disturb(
                    moment,
                    () -> api.form(TrashLink.erase(Erasable.Type.NOTE, id), Map.of())
                                    .statusCode()
                            == 303);

            long left = rows(id);
            assertThat(left).as("moment %d", moment).isIn(0L, acknowledged ? 0L : (long) VERSIONS);
            assertThat(rows("problem:kept-")).isEqualTo(NOTES);
            completed += left == 0 ? 1 : 0;
            while (left == 0 && has(home, secret)) { // the server finishes it in the background
                Thread.sleep(50);
            }
        }
        for (BackupService.Backup backup : store.backups().all()) {
            assertThat(SqliteBackend.isIntact(backup.file()) && has(backup.file(), "stays"))
                    .isTrue();
        }
    }
}
