package onsite.app.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedPractice;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestGroup;
import onsite.app.group.people.MemberStore;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Somebody brings ten days of practice into an Onsite of their own, on SQLite, and into a group's,
/// on PostgreSQL. Then they do the same in both, and get the same answers.
@Tag("slow")
@Timeout(300)
class SameAnswersTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final RecordedVersion RECORDED = new RecordedVersion(200);

    /// Sentences that are about where Onsite runs.
    private static final String ON_PURPOSE =
            "Have them open this address in another browser window on this computer|Send this address to somebody in your group"
                    + "|Everything stays on your computer|Your journal is yours alone|<a href=\"/shared/\\w+\">Ask your teachers</a>";

    @TempDir
    private static Path temp;

    private static Path content;
    private static TestGroup group;

    private Server own;
    private ApiClient atHome;
    private ApiClient inGroup;

    private interface Question<T> {
        T ask(ApiClient server) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        content = RecordedVersion.content(temp);
        group = TestGroup.start(temp.resolve("group"), content, Map.of(), RecordedVersion.MORNING);
    }

    @BeforeEach
    void startWithAnEmptyJournal(@TempDir Path home) {
        own = Server.start(RecordedVersion.surroundings(home, content), 0);
        atHome = new ApiClient(own);
        inGroup =
                group.signedIn("Member " + new MemberStore(group.store()).all().size());
    }

    @AfterEach
    void stopOwnServer() {
        own.close();
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    private <T> T same(String what, Question<T> question) throws Exception {
        T expected = question.ask(atHome);
        assertThat(question.ask(inGroup)).as(what).isEqualTo(expected);
        return expected;
    }

    private static String text(ApiClient server, HttpResponse<String> response) {
        String body = response.body().replace(server.address(), "").replaceAll(ON_PURPOSE, "");
        return response.statusCode() + " " + (body.contains("<main") ? RecordedPractice.text(body) : body);
    }

    private static String imported(ApiClient server, String file) throws Exception {
        return Jsoup.parse(server.post("/import", file).body())
                .expectFirst("#imported")
                .html();
    }

    @Test
    void importedPracticeLooksTheSameAndBelongsToOneMember() throws Exception {
        Path folder = RECORDED.open(RecordedVersion.Source.FOLDER, temp, content);
        String export = RecordedVersion.run(folder, content, "export", "-").out();

        anImportShowsAndExportsTheSame(export);
        nobodyImportsWhatBelongsToAnotherMember(export);
    }

    private void anImportShowsAndExportsTheSame(String export) throws Exception {
        String imported = same("the import", server -> imported(server, export));
        assertThat(imported).contains("27 submissions");
        String exported =
                same("the export", server -> server.get("/export.json").body());
        assertThat(JSON.readTree(exported).get("submissions")).hasSize(27);
        String again = same("another import", server -> imported(server, exported));
        assertThat(again).doesNotContain("27 submissions");

        List<String> addresses = RECORDED.text("addresses.txt").lines().toList();
        assertThat(addresses).hasSizeGreaterThan(50);
        assertAll(addresses.stream().map(address -> () -> same(address, server -> text(server, server.get(address)))));
    }

    private void nobodyImportsWhatBelongsToAnotherMember(String export) throws Exception {
        ApiClient other = group.signedIn("Mallory");
        ObjectNode interviews = (ObjectNode) JSON.readTree(export);
        interviews.putArray("submissions");
        interviews.putArray("judgements");
        ObjectNode submissions = (ObjectNode) JSON.readTree(export);
        submissions.putArray("entries");

        for (ObjectNode file : List.of(interviews, submissions)) {
            assertThat(other.post("/import", file.toString()).body()).contains("belong to another account");
        }
        assertThat(JSON.readTree(other.get("/export.json").body()).get("entries"))
                .isEmpty();
    }

    @Tag("long")
    @Test
    void verdictsAreTheSame() throws Exception {
        List<String> verdicts = new ArrayList<>();
        for (String source :
                List.of(ApiClient.SOLUTION, ApiClient.SOLUTION.replace("seen[n] = i", "seen[n] = 0"), "def é😀(")) {
            verdicts.add(judged(ApiClient.body("two-sum", "python", source)));
        }
        for (String file : List.of("correct/reference.py", "broken/no-lock.py")) {
            String source = Files.readString(content.resolve("threads/hit-counter/python/" + file));
            verdicts.add(judged(ApiClient.body("kata:hit-counter", "python", source)));
        }
        ObjectNode design = JSON.createObjectNode()
                .put("problem", "object:parking-lot-stage-1")
                .put("language", "java");
        ObjectNode files = design.putObject("files");
        for (String folder : List.of("solution", "wrong/first-spot-that-fits")) {
            try (Stream<Path> all = Files.list(content.resolve("objects/parking-lot/stage-1/" + folder))) {
                for (Path file :
                        all.filter(each -> each.toString().endsWith(".java")).toList()) {
                    files.put(file.getFileName().toString(), Files.readString(file));
                }
            }
            verdicts.add(judged(design.toString()));
        }
        assertThat(verdicts).containsExactly("AC", "WA", "CE", "AC", "WA", "AC", "WA");
    }

    /// Compares what was stored, except for what is measured.
    private String judged(String body) throws Exception {
        List<JsonNode> facts = same(body, server -> {
            String id = ApiClient.json(server.post("/api/v1/submissions", body))
                    .path("id")
                    .asText();
            JsonNode kept = ApiClient.json(server.get("/api/v1/submissions/" + id));
            return Stream.of(
                            "/verdict",
                            "/tests",
                            "/files",
                            "/diagnostics",
                            "/failure/test",
                            "/failure/input",
                            "/failure/expected",
                            "/failure/actual",
                            "/failure/message")
                    .map(kept::at)
                    .toList();
        });
        return facts.getFirst().asText();
    }

    @Tag("long")
    @Test
    void aSystemDesignGetsTheSameDebrief() throws Exception {
        String design = Files.readString(content.resolve("designs/url-shortener/flawed-1.yaml"));
        String debrief = same("the debrief", server -> {
            String room = server.form("/design/url-shortener", Map.of("level", "senior"))
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            server.talk(room, "/ask", Map.of("text", "Do links expire?"));
            server.form(room + "/go", Map.of("step", "design"));
            assertThat(server.form(room + "/draw", Map.of("text", design)).statusCode())
                    .isEqualTo(303);
            server.form(room + "/end", Map.of());
            return text(server, server.get(room));
        });
        assertThat(debrief).startsWith("200 ").contains("Do links expire?");
    }

    @Tag("long")
    @Test
    void onlyTheNulOfADraftBecomesAnotherCharacter() throws Exception {
        String path = "/api/v1/drafts/two-sum/go";
        var draft = BodyPublishers.ofString("{\"source\": \"a\\u0000b😀\"}");
        int status =
                same("saving", server -> server.send(server.to(path).PUT(draft)).statusCode());
        assertThat(status).isEqualTo(204);
        assertThat(ApiClient.json(inGroup.get(path)).path("source").asText()).isEqualTo("a\ufffdb😀");
    }
}
