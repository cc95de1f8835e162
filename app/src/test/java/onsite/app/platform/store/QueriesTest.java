package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.coach.memory.Rating;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts what pages ask the database, which must not grow with what the person has done.
class QueriesTest {
    private static final int EXERCISES = 150;
    private static final int QUERIES_MAX = 40;

    @TempDir
    private Path home;

    @Test
    void noPageAsksTheDatabaseOnceForEveryExercise() throws Exception {
        var quiet = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        CommandContext context = TestContext.of(home, quiet);
        Instant then = context.clock().instant().minus(Duration.ofDays(90));
        try (Store store = Store.open(context.home().database());
                Server server = Server.start(context, 0)) {
            Journal journal = store.journal();
            journal.inTransaction(() -> IntStream.range(0, EXERCISES).forEach(i -> practice(journal, "e" + i, then)));
            var api = new ApiClient(server);
            assertThat(api.get("/today").body()).contains("Elsewhere e");

            for (String page : List.of("/today", "/practice", "/problems", "/progress", "/review", "/plan")) {
                practice(journal, "before-" + page.substring(1), then);
                double before = queries(api);
                assertThat(api.get(page).statusCode()).isEqualTo(200);

                assertThat(queries(api) - before).as(page).isBetween(1.0, (double) QUERIES_MAX);
            }
        }
    }

    private static void practice(Journal journal, String id, Instant at) {
        journal.entries(CustomExercise.KIND)
                .put(id, new CustomExercise(id, "Elsewhere " + id, "", "", Difficulty.EASY, 20, at), at);
        new PracticeEntryLog(journal)
                .add(PracticeEntry.rated(ExerciseId.own(id), Rating.GOOD, Duration.ofMinutes(20), at));
    }

    private static double queries(ApiClient api) throws Exception {
        return api.get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("onsite_store_queries_total "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
