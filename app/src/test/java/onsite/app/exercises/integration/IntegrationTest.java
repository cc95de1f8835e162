package onsite.app.exercises.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.catalog.Diagnostics;
import onsite.codebase.Codebase;
import onsite.exercise.Language;
import onsite.integration.IntegrationCatalog;
import onsite.integration.IntegrationExercise;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A candidate's way through an integration exercise.
@Tag("slow")
final class IntegrationTest {
    private static final String PAGE = "/integration/night-billing";
    private static final String ID = "integration:night-billing";
    private static final IntegrationExercise BILLING =
            IntegrationCatalog.read(TestContent.FEW, new Diagnostics()).getFirst();

    @TempDir
    private Path home;

    /// Returns the page of its result.
    private static String send(ApiClient api, String route, int part, Codebase code, String verdict) throws Exception {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("problem", ID + "-stage-" + part)
                .put("language", "python");
        code.files().forEach(body.putObject("files")::put);
        JsonNode judged = ApiClient.json(api.post("/api/v1/" + route, body.toString()));
        assertThat(judged.path("verdict").asText()).as("%s", judged).isEqualTo(verdict);
        return api.get(PAGE + "/submissions/" + judged.get("id").asText()).body();
    }

    private static Codebase breaking(String rule) {
        return BILLING.versions().stream()
                .filter(each -> each.rule().equals(rule))
                .findFirst()
                .orElseThrow()
                .program();
    }

    private Ran run(String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }

    @Test
    void aRunShowsItsRequestsAndAPassedPartOpensTheNext() throws Exception {
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            assertThat(api.get(PAGE + "?stage=2").body())
                    .contains("Who still owes us money?", "The Marigold API", "Json.java")
                    .doesNotContain("Collect it.", "Follow the cursor");

            assertThat(send(api, "runs", 1, BILLING.starter(Language.PYTHON), "WA"))
                    .contains("You never read the list of invoices.", "POST /v1/tokens", "User-Agent", "expires_in");
            assertThat(send(api, "submissions", 1, breaking("wrong-amount"), "AC"))
                    .contains("Both scenarios passed.");

            assertThat(api.get(PAGE + "?language=python").body()).contains("Collect it.", "def open_invoices");
            String failed = send(api, "submissions", 2, breaking("wrong-amount"), "WA");
            assertThat(failed).contains("in the smallest unit");
            assertThat(Jsoup.parse(failed).select("tr.proof")).isNotEmpty();
        }
    }

    @Tag("long")
    @Test
    void theTerminalHandsOutEachPartAndPrintsTheExchange() throws Exception {
        Path folder = home.resolve("billing");
        assertThat(run("start", ID, "--lang", "cpp", "--dir", folder.toString()).err())
                .contains("C++");
        run("start", ID, "--lang", "python", "--dir", folder.toString());
        run("start", ID, "--lang", "python", "--dir", folder.toString(), "--stage", "3");
        assertThat(folder.toFile().list()).contains("API.md", "PART-1.md", "PART-3.md", "main.py");
        for (var file : breaking("charged-twice").files().entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }

        assertThat(run("judge", "--problem", ID, "--stage", "3", folder.toString())
                        .out())
                .contains("Night billing, part 3 of 4", "was charged twice.", "►", "charged again");
    }
}
