package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.exercise.Language;

/// Somebody who practices in a browser, for a [PracticeRecording].
public final class RecordedCandidate {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path PROBLEMS = TestContent.FEW.resolve("problems");

    /// Runs at the usual speed from the moment that was set last, so that a verdict comes later
    /// than its submission.
    public static final class MovedClock extends Clock {
        private volatile Duration ahead = Duration.ZERO;

        public void set(String moment) {
            ahead = Duration.between(Instant.now(), Instant.parse(moment));
        }

        /// Sets a time on this machine's wall clock, because noon in UTC is night in some zones.
        public void setLocal(String time) {
            set(LocalDateTime.parse(time)
                    .atZone(ZoneId.systemDefault())
                    .toInstant()
                    .toString());
        }

        public void pass(Duration time) {
            ahead = ahead.plus(time);
        }

        @Override
        public Instant instant() {
            return Instant.now().plus(ahead);
        }

        @Override
        public ZoneId getZone() {
            return RecordedPractice.ZONE;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException();
        }
    }

    private final MovedClock clock;
    private final ApiClient api;

    RecordedCandidate(MovedClock clock, String address) {
        this.clock = clock;
        this.api = new ApiClient(address);
    }

    String get(String path) throws Exception {
        var response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }

    /// Sends a form, and returns the page that follows.
    String send(String path, Map<String, String> fields) throws Exception {
        var response = api.form(path, fields);
        assertThat(response.statusCode())
                .as(path + ": " + RecordedPractice.text(response.body()))
                .isEqualTo(303);
        return response.headers()
                .firstValue("Location")
                .orElseThrow()
                .replace(api.address(), "")
                .replaceFirst("#.*", "");
    }

    private static String first(String pattern, String text) {
        var matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(text);
        assertThat(matcher.find()).as(pattern + " in " + text).isTrue();
        return matcher.group(1);
    }

    /// Reviews the next cards, each in about ten seconds.
    void review(int... ratings) throws Exception {
        for (int rating : ratings) {
            String asked = get("/review");
            String card = first("name=\"card\" value=\"([^\"]+)", asked);
            String since = first("name=\"since\" value=\"(\\d+)", asked);
            clock.pass(Duration.ofSeconds(7 + 2L * rating));
            String shown = get("/review?show=1&card=" + card + "&since=" + since);
            send(
                    "/review",
                    Map.of(
                            "card",
                            card,
                            "since",
                            since,
                            "seen",
                            first("name=\"seen\" value=\"(\\d+)", shown),
                            "rating",
                            String.valueOf(rating)));
        }
    }

    private static String source(String problem, String file) throws Exception {
        return Files.readString(PROBLEMS.resolve(problem).resolve("submissions").resolve(file));
    }

    static ObjectNode code(String problem, String file) throws Exception {
        String ending = file.substring(file.lastIndexOf('.') + 1);
        Language language = switch (ending) {
            case "java" -> Language.JAVA;
            case "py" -> Language.PYTHON;
            default -> Language.GO;
        };
        return JSON.createObjectNode()
                .put("problem", problem)
                .put("language", language.id())
                .put("source", source(problem, file));
    }

    /// Hands in a solution from the content folder, after some minutes of work.
    ///
    /// @return the id of the submission
    String submit(String problem, String file, int minutes, String verdict) throws Exception {
        return submit(code(problem, file), minutes, verdict);
    }

    String submit(ObjectNode code, int minutes, String verdict) throws Exception {
        clock.pass(Duration.ofMinutes(minutes));
        return judged("/api/v1/submissions", code, verdict);
    }

    String submitStating(String growth, String problem, String file, int minutes) throws Exception {
        return submit(code(problem, file).put("complexity", growth), minutes, "AC");
    }

    /// Runs a solution on the samples, or on inputs of one's own if there are any.
    void run(String problem, String file, String inputs) throws Exception {
        ObjectNode code = code(problem, file);
        if (!inputs.isEmpty()) {
            code.put("inputs", inputs);
        }
        judged("/api/v1/runs", code, "AC");
    }

    private String judged(String path, ObjectNode code, String verdict) throws Exception {
        JsonNode answer = ApiClient.json(api.post(path, code.toString()));
        assertThat(answer.path("verdict").asText())
                .as(code.path("problem").asText() + ": " + answer)
                .isEqualTo(verdict);
        return answer.path("id").asText();
    }

    private void put(String path, ObjectNode body) throws Exception {
        var response = api.send(
                api.to(path).PUT(BodyPublishers.ofString(body.toString())).header("Content-Type", "application/json"));
        assertThat(response.statusCode()).as(path + ": " + response.body()).isIn(200, 204);
    }

    /// Types in the editor of a problem, and pauses before each text.
    void type(String problem, Language language, String... texts) throws Exception {
        int edit = 1;
        for (String text : texts) {
            clock.pass(Duration.ofMinutes(5));
            put(
                    "/api/v1/drafts/" + problem + "/" + language.id(),
                    JSON.createObjectNode()
                            .put("source", text)
                            .put("complexity", "n")
                            .put("writer", "page")
                            .put("edit", edit++)
                            .put("base", 0));
        }
    }

    /// Does everything that the page of a coding exercise asks for. Its first example is the
    /// candidate's own test.
    void solve(String session, int item, String file) throws Exception {
        String at = String.valueOf(item);
        send(session + "/item", Map.of("item", at));
        String page = get(session);
        String problem = first("data-slug=\"([a-z-]+)", page);
        clock.pass(Duration.ofMinutes(2));
        send(session + "/ask", Map.of("item", at, "question", "0"));
        send(session + "/ask", Map.of("item", at, "text", "May I change the input?"));
        clock.pass(Duration.ofMinutes(4));
        send(session + "/approach", Map.of("item", at, "text", "One pass with a map", "time", "n", "space", "n"));
        send(
                session + "/test",
                Map.of(
                        "item", at,
                        "input", first("<dt>Input</dt><dd><pre[^>]*>([^<]+)", page),
                        "expected", first("<dt>Answer</dt><dd><pre[^>]*>([^<]+)", page)));
        ObjectNode code = code(problem, file).put("item", item);
        put(session + "/code", code.deepCopy().put("source", "# First the main path"));
        clock.pass(Duration.ofMinutes(9));
        put(session + "/code", code);
        judgedIn(session + "/run", code);
        clock.pass(Duration.ofMinutes(3));
        judgedIn(session + "/submit", code);
        send(session + "/approach", Map.of("item", at, "time", "n", "space", "1"));
        send(session + "/stage", Map.of("item", at));
    }

    private void judgedIn(String path, ObjectNode code) throws Exception {
        var response = api.post(path, code.toString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
        String id = ApiClient.json(response).get("id").asText();
        try (var events = api.lines("/api/v1/submissions/" + id + "/events").body()) {
            assertThat(events.toList()).contains("event: verdict"); // the last one
        }
    }
}
