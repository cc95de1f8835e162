package onsite.app.interview.loops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Interview mode and mock loops over real HTTP .
@Tag("slow")
@Timeout(240)
class MockLoopTest {
    private static final String NOBODY = "0".repeat(26);
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    private static Path home;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .header("Accept", "text/html")
                        .build(),
                BodyHandlers.ofString());
    }

    private static HttpResponse<String> form(String path, Map<String, String> fields) throws Exception {
        return new ApiClient(server.address()).form(path, fields);
    }

    private static HttpResponse<String> json(String path, String method, ObjectNode body) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create(server.address() + path))
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body.toString()))
                        .build(),
                BodyHandlers.ofString());
    }

    private static String began(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(303);
        return answer.headers().firstValue("Location").orElseThrow().replace(server.address(), "");
    }

    private static String loop(String company) throws Exception {
        return began(form("/mocks", Map.of("company", company, "level", "senior", "seed", "7")));
    }

    private static String interview(String problem) throws Exception {
        return began(form("/interview/" + problem, Map.of()));
    }

    private static ObjectNode code(String source) {
        return new ObjectMapper()
                .createObjectNode()
                .put("item", 0)
                .put("language", "python")
                .put("source", source);
    }

    private static Elements select(String address, String selector) throws Exception {
        return Jsoup.parse(get(address).body()).select(selector);
    }

    @Test
    void theSameSeedDrawsTheSameLoop() throws Exception {
        String first = select(loop("meta"), "#rounds").html().replaceAll("/mocks/[0-9a-z]+", "");
        String second = select(loop("meta"), "#rounds").html().replaceAll("/mocks/[0-9a-z]+", "");
        assertThat(first).isNotEmpty().isEqualTo(second);
    }

    /// The domain questions of five loops.
    private static Set<String> domainQuestions() throws Exception {
        Set<String> loops = new HashSet<>();
        for (String seed : List.of("1", "2", "3", "4", "5")) {
            String loop = began(form(
                    "/mocks",
                    Map.of(
                            "company",
                            "google",
                            "level",
                            "senior",
                            "seed",
                            seed,
                            "optional",
                            "on"))); // some roles have no domain round
            loops.add(loop.substring(loop.lastIndexOf('/') + 1));
        }
        Set<String> questions = new TreeSet<>();
        var json = new ObjectMapper();
        for (JsonNode event : json.readTree(get("/export.json").body()).get("entries")) {
            if (loops.contains(event.get("id").textValue())) {
                event.at("/body/body/rounds")
                        .forEach(round -> round.get("exercises").forEach(exercise -> {
                            if (exercise.get("type").textValue().equals("domain")) {
                                questions.add(
                                        ExerciseId.of(exercise.get("exercise").textValue())
                                                .slug()
                                                .text());
                            }
                        }));
            }
        }
        return questions;
    }

    @Test
    void loopsPreferQuestionsThatNobodyPracticedOnTheirOwnPage() throws Exception {
        assertThat(domainQuestions()).hasSizeGreaterThan(4);

        // A round asks four. Each shares its slug with a card, which is another exercise.
        List<String> left = List.of("btree-or-lsm", "deadlock-conditions", "index-not-used", "queue-or-log");
        for (String card : left) {
            form("/review", Map.of("card", card, "seen", "0", "rating", "4"));
        }
        List<String> others = Pattern.compile("/questions/([a-z0-9-]+)")
                .matcher(get("/questions").body())
                .results()
                .map(match -> match.group(1))
                .distinct()
                .filter(slug -> !left.contains(slug))
                .toList();
        for (String slug : others) {
            form("/questions/" + slug + "/done", Map.of("times", "0", "rating", "3", "minutes", "20"));
        }

        assertThat(domainQuestions()).containsAll(left).doesNotContainAnyElementsOf(others);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/mocks/", "/interview/session/"})
    void aWrongTokenLeadsNowhere(String path) throws Exception {
        for (String token : new String[] {NOBODY, "x", "..%2f..", "A".repeat(26)}) {
            var answer = get(path + token);
            assertThat(answer.statusCode()).as(path + token).isIn(400, 404);
        }
        assertThat(get(path + NOBODY).statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"company=acme&level=senior&seed=1", "company=meta&level=boss&seed=1"})
    void whatIsUnknownIsRefusedWithASentence(String body) throws Exception {
        Map<String, String> fields = java.util.Arrays.stream(body.split("&"))
                .map(f -> f.split("="))
                .collect(Collectors.toMap(f -> f[0], f -> f[1]));
        var answer = form("/mocks", fields);
        assertThat(answer.statusCode()).isEqualTo(422);
        assertThat(answer.body()).contains("Unknown");
        assertThat(form("/mocks", Map.of("company", "meta", "level", "senior", "seed", "soon"))
                        .body())
                .contains("whole number");
    }

    @Test
    void theSeedIsShownAsAQuestionSet() throws Exception {
        String companies =
                Jsoup.parse(get("/mocks").body()).select("#companies form").text();

        assertThat(companies).contains("Question set").doesNotContainIgnoringCase("seed");
    }

    @Test
    void roundsAreRunInTheirOrder() throws Exception {
        String loop = loop("meta");
        assertThat(form(loop + "/rounds/2", Map.of()).statusCode()).isEqualTo(409);
        assertThat(form(loop + "/rounds/99", Map.of()).statusCode()).isEqualTo(404);
        String first = began(form(loop + "/rounds/1", Map.of()));
        assertThat(began(form(loop + "/rounds/1", Map.of()))).isEqualTo(first);
        began(form(first + "/end", Map.of()));
        assertThat(began(form(loop + "/rounds/2", Map.of()))).isNotEqualTo(first);
    }

    @Test
    void codeRunsWithoutAnApproachOrATest() throws Exception {
        String session = interview("two-sum");
        ObjectNode code = code("class Solution:\n    pass\n");
        assertThat(select(session, "#editor")).isNotEmpty();
        assertThat(json(session + "/code", "PUT", code).statusCode()).isEqualTo(204);
        assertThat(json(session + "/run", "POST", code).statusCode()).isEqualTo(202);
        assertThat(json(session + "/submit", "POST", code).statusCode()).isEqualTo(202);

        var unusable = form(session + "/test", Map.of("item", "0", "input", "nums = nonsense", "expected", "1"));
        assertThat(unusable.statusCode()).isEqualTo(422);
        assertThat(unusable.body()).contains("Line 1");
    }

    @Test
    void theInterviewerReactsToAcceptedCode() throws Exception {
        String session = interview("two-sum");
        Map<String, String> costs = Map.of("item", "0", "text", "a map", "time", "n", "space", "n");
        form(session + "/approach", costs);
        form(session + "/test", Map.of("item", "0", "input", "nums = [1,2], target = 3", "expected", "[0,1]"));
        assertThat(get(session).body()).contains("this round gets no grade");
        ObjectNode code = code("""
                        class Solution:
                            def two_sum(self, nums, target):
                                seen = {}
                                for i, n in enumerate(nums):
                                    if target - n in seen:
                                        return [seen[target - n], i]
                                    seen[n] = i
                        """);
        String id = ApiClient.json(json(session + "/submit", "POST", code))
                .get("id")
                .textValue();
        var api = new ApiClient(server.address());
        try (var events = api.lines("/api/v1/submissions/" + id + "/events").body()) {
            assertThat(events.toList()).isNotEmpty(); // the last one comes with the verdict
        }

        assertThat(get(session).body())
                .contains("That passes all the tests.")
                .doesNotContain("this round gets no grade", "time and space complexity");
        form(session + "/end", Map.of());
        assertThat(select(session, "#outcome").text()).startsWith("Accepted in");
        assertThat(select(session, "#standing").text()).endsWith("it counts as a yes, for the code alone.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"coding", "behavioral", "object-design", "threads"})
    void aSingleRoundStartsAtOnce(String type) throws Exception {
        String session = began(form("/mocks/single", Map.of("type", type)));
        assertThat(get(session).body()).contains("Mock round", "End the round");
        form(session + "/end", Map.of());
        assertThat(select(session, "#standing").text()).isEqualTo("This round gets no grade.");
    }

    @Test
    void anAnswerShowsOnlyAfterItsQuestionAndQuittingEarlyGetsNoGrade() throws Exception {
        String session = interview("remove-duplicates-sorted");
        assertThat(select(session, "#reply-1")).isEmpty();
        form(session + "/ask", Map.of("item", "0", "question", "0"));
        assertThat(select(session, "#reply-1")).isNotEmpty();
        form(session + "/end", Map.of());
        assertThat(select(session, "#standing").text()).isEqualTo("This round gets no grade.");
        assertThat(select(session, "#outcome").text()).isEqualTo("You didn't submit any code.");
    }

    @Test
    void hugeFormsAreRefused() throws Exception {
        String session = interview("two-sum");
        Map<String, String> fields = Map.of(
                "item", "0",
                "text", "x".repeat(100_000),
                "time", "n",
                "space", "n");
        assertThat(form(session + "/approach", fields).statusCode()).isEqualTo(422);
        assertThat(select(session, "#own-question")).isNotEmpty();
    }
}
