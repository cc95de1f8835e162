package onsite.app.exercises.levels;

import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A candidate's way through a task with levels.
@Tag("slow")
final class LevelsTest {
    private static final String PAGE = "/levels/stockroom";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String source(String file) throws IOException {
        return Files.readString(
                TestContent.FEW.resolve("levels/stockroom/submissions").resolve(file));
    }

    private static ObjectNode body(int level, String source) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("problem", "levels:stockroom" + (level == 4 ? "" : "-stage-" + level))
                .put("language", "python")
                .put("source", source);
    }

    /// Returns the page of its result.
    private static String send(String route, ObjectNode body, String verdict) throws Exception {
        JsonNode judged = json(api.post("/api/v1/" + route, body.toString()));
        assertThat(judged.path("verdict").asText()).as("%s", judged).isEqualTo(verdict);
        return api.get(PAGE + "/submissions/" + judged.get("id").asText()).body();
    }

    /// Returns the round's address.
    private static String startClock() throws Exception {
        api.form("/mocks/single", Map.of("exercise", "levels:stockroom"));
        String page = api.get(PAGE).body();
        assertThat(page).doesNotContain("Start the clock");
        assertThat(Jsoup.parse(page).select("[role=timer]")).isNotEmpty();
        return Jsoup.parse(page)
                .expectFirst("form[action$=/pause]")
                .attr("action")
                .replace("/pause", "");
    }

    private static String debrief(String round) throws Exception {
        api.form(round + "/end", Map.of());
        return api.get(round).body();
    }

    private static Ran run(Path data, String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    @Test
    void itIsListedAndFoundAndOnlyItHasAClock() throws Exception {
        assertThat(api.get("/practice/levels").body()).contains(PAGE);
        assertThat(api.get("/search?q=inventory").body()).contains(PAGE);
        assertThat(api.form("/mocks/single", Map.of("exercise", "two-sum")).statusCode())
                .isEqualTo(422);
        assertThat(api.form("/mocks/single", Map.of("exercise", "levels:nothing"))
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void aRoundCarriesCodeForwardAndShowsTheFirstWrongCall() throws Exception {
        String wrong = source("wrong_answer/level_2_reverses_ties.py");
        String round = startClock();
        assertThat(api.get(PAGE + "?stage=2").body()).doesNotContain("bestSellers", "best_sellers");

        String first = wrong.substring(0, wrong.indexOf("    def best_sellers"));
        assertThat(send("submissions", body(1, first), "AC")).contains("Start level 2");
        assertThat(api.get(PAGE).body()).contains("Sorting in reverse", "def best_sellers(self, time: int");
        String failed = send("submissions", body(2, wrong), "WA");
        assertThat(Jsoup.parse(failed).select("#wrong-call code").text()).startsWith("bestSellers(");

        api.form(round + "/hint", Map.of("item", "0"));

        assertThat(debrief(round))
                .contains("You passed 1 of 4 levels.", "It still failed after 1 submission.", "a no.")
                .as("a hint counts even if nothing is submitted after it")
                .contains("You used 1 hint.", "5 of 20");
    }

    @Test
    @Tag("long")
    void theDebriefHasARowForEachLevel() throws Exception {
        String right = source("accepted/solution.py");
        String round = startClock();
        send("submissions", body(1, right), "AC");
        send("submissions", body(2, right), "AC");
        assertThat(send("submissions", body(3, right.replace("item) < count", "item) <= count")), "WA"))
                .contains("Level 1 fails, too.");
        send("submissions", body(3, right.replace("return sum(", "return 0 + sum(")), "AC");
        send("submissions", body(4, source("wrong_answer/level_4_notices_late.py")), "WA");
        String calls = "Stockroom()\nreceive(1, \"a\", 1)\nmerge(2, \"a\", \"b\")";
        send("runs", body(4, right).put("inputs", calls), "AC");
        assertThat(api.post("/api/v1/runs", body(3, right).put("inputs", calls).toString())
                        .statusCode())
                .isEqualTo(422);

        assertThat(debrief(round))
                .contains("You passed 3 of 4 levels.", "with 2 submissions", "A submission broke level 1.")
                .contains("You only added code.", "You changed 1 line of your old code.", "Level 3: what you changed");
    }

    @Test
    @Tag("long")
    void aTerminalGetsEachLevelAndItsStubs(@TempDir Path data) throws Exception {
        String folder = data.resolve("stockroom").toString();
        Path file = Path.of(folder, "solution.py");
        assertThat(run(data, "start", "levels:stockroom", "--lang", "python", "--dir", folder)
                        .exit())
                .isZero();
        Files.writeString(file, source("wrong_answer/level_3_old_timer.py"));

        assertThat(run(data, "submit", "--stage", "2", folder).out()).contains("Accepted", "level 2 of 4", "--stage 3");
        assertThat(run(data, "judge", "--stage", "3", folder).out()).contains("► Wrong", "Expected", "Yours");
        assertThat(run(data, "start", "levels:stockroom", "--lang", "python", "--dir", folder, "--stage", "4")
                        .out())
                .contains("Added the new methods", "LEVEL-4.md");
        assertThat(file).content().contains("def available_at(");
        assertThat(run(data, "export", data.resolve("all.json").toString()).exit())
                .isZero();
        assertThat(data.resolve("all.json")).content().contains("levels:stockroom-stage-2");
    }
}
