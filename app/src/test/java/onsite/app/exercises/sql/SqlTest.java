package onsite.app.exercises.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A candidate's way through an SQL exercise.
@Tag("slow")
final class SqlTest {
    private static final String PAGE = "/sql/monthly-leaderboard";
    private static final String ID = "sql:monthly-leaderboard";
    private static final Path SUBMISSIONS = TestContent.FEW.resolve("sql/monthly-leaderboard/submissions");

    @TempDir
    private Path home;

    private Ran run(String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    @Test
    void aWrongQueryShowsItsDatabaseAndSqlStaysInItsOwnExercises() throws Exception {
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            String page = api.get(PAGE).body();
            assertThat(page).contains("2025-03-18 14:30", "Scratchpad").doesNotContain("Ask what one row means");
            assertThat(Jsoup.parse(page).select("[data-table=order_items]")).isNotEmpty();

            String source = "SELECT '<b>Ann</b>', 0, 0, 1 ORDER BY 1";
            JsonNode judged = ApiClient.json(api.post("/api/v1/submissions", ApiClient.body(ID, "sql", source)));
            assertThat(judged.path("verdict").asText()).as("%s", judged).isEqualTo("WA");
            assertThat(api.get(PAGE + "/submissions/" + judged.path("id").asText())
                            .body())
                    .contains("an empty database", "not expected", "&lt;b&gt;Ann")
                    .doesNotContain("<b>Ann");

            assertThat(api.get("/progress").body()).doesNotContain("Failed submissions");

            assertThat(api.post("/api/v1/submissions", ApiClient.body(ID, "java", source))
                            .body())
                    .contains("takes SQL, not Java");
            assertThat(api.post("/api/v1/submissions", ApiClient.body("two-sum", "sql", source))
                            .statusCode())
                    .isEqualTo(422);
            Document problem = Jsoup.parse(api.get("/problems/two-sum").body());
            assertThat(problem.select("[name=language]").eachAttr("value"))
                    .contains("java")
                    .doesNotContain("sql");
        }
    }

    @Test
    void theThirdHintCostsAMockItsYes() throws Exception {
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            String round = api.form("/mocks/single", Map.of("type", "sql"))
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            String slug = api.get(round).body().contains(PAGE) ? "monthly-leaderboard" : "not-referred-by-ann";
            for (int hint = 0; hint < 3; hint++) {
                api.form("/sql/" + slug + "/hints/" + hint, Map.of());
            }
            String source =
                    Files.readString(TestContent.FEW.resolve("sql/" + slug + "/submissions/accepted/Solution.sql"));
            api.post("/api/v1/submissions", ApiClient.body("sql:" + slug, "sql", source));
            api.form(round + "/end", Map.of());

            assertThat(api.get(round).body())
                    .contains("Accepted in", "The third hint gave it away.", "it counts as a no");
        }
    }

    @Tag("long")
    @Test
    void theTerminalHandsOutTheTaskAndPrintsTheDatabase() throws Exception {
        Path folder = home.resolve("monthly-leaderboard");
        assertThat(run("start", ID, "--dir", folder.toString()).out()).contains("TASK.md");
        assertThat(folder.resolve("TASK.md")).content().contains("CREATE TABLE orders", ":month is 2025-03-01.");

        Files.writeString(
                folder.resolve("solution.sql"), Files.readString(SUBMISSIONS.resolve("wrong_answer/InnerJoin.sql")));
        assertThat(run("judge", folder.toString()).out()).contains("Wrong Answer", "database with 1 row", "← missing");
        assertThat(run(
                                "judge",
                                "--problem",
                                ID,
                                SUBMISSIONS.resolve("accepted/Solution.sql").toString())
                        .out())
                .contains("Accepted");
    }
}
