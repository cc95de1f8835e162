package onsite.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.Language;

/// A server started with the launcher, as users start it.
final class OnsiteServer implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("http://[\\w.:]+");
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;
    private final String address;

    /// @param millis from sending the submission until its verdict arrived
    /// @param followUpMillis until any follow-up had arrived, too
    record Judged(JsonNode judgement, double millis, double followUpMillis) {
        /// Its code, such as `AC`.
        String verdict() {
            return judgement.path("verdict").asText();
        }

        /// The time to compile, plus the processor time inside the solution on all tests.
        double floorMillis() {
            double micros = 0;
            for (JsonNode test : judgement.path("cases")) {
                micros += test.path("cpuMicros").asDouble();
            }
            return judgement.path("timings").path("compileMillis").asDouble() + micros / 1_000;
        }
    }

    private OnsiteServer(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    /// @param home the data folder
    static ProcessBuilder launcher(Path root, Path home, String... words) {
        var builder = new ProcessBuilder(root.resolve("onsite").toString());
        builder.command().addAll(List.of(words));
        // These would lead to the user's real data.
        List.of("ONSITE_DATABASE", "ONSITE_CONTENT", "ONSITE_MODELS").forEach(builder.environment()::remove);
        builder.environment().put("ONSITE_HOME", home.toString());
        return builder;
    }

    static OnsiteServer start(Path root, Path home) throws IOException {
        return start(launcher(root, home), home);
    }

    /// @param builder from [#launcher], without arguments
    static OnsiteServer start(ProcessBuilder builder, Path home) throws IOException {
        builder.command().addAll(List.of("--port", "0"));
        builder.redirectError(home.resolve("server.log").toFile());
        Process process = builder.start();
        BufferedReader said = process.inputReader();
        String line = said.readLine();
        Matcher matcher = ADDRESS.matcher(line == null ? "" : line);
        if (!matcher.find()) {
            process.destroy();
            throw new IOException("the server did not start: " + line + Files.readString(home.resolve("server.log")));
        }
        return new OnsiteServer(process, matcher.group());
    }

    String address() {
        return address;
    }

    /// Starts a command, whose output replaces that of the last one.
    static Process command(Path root, Path home, String... words) throws IOException {
        return launcher(root, home, words)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("command.log").toFile())
                .start();
    }

    static String output(Path home) throws IOException {
        return Files.readString(home.resolve("command.log"));
    }

    /// Returns a page's HTML.
    String get(String path) throws IOException, InterruptedException {
        return require(request(path).header("Accept", "text/html"), 200);
    }

    String form(String path, Map<String, String> fields) throws IOException, InterruptedException {
        String body = fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return post(path, "application/x-www-form-urlencoded", body.getBytes(StandardCharsets.UTF_8));
    }

    String post(String path, String type, byte[] body) throws IOException, InterruptedException {
        var bytes = HttpRequest.BodyPublishers.ofByteArray(body);
        return require(request(path).header("Content-Type", type).POST(bytes), 303);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + path)).timeout(WAIT_MAX);
    }

    private String require(HttpRequest.Builder request, int statusMax) throws IOException, InterruptedException {
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() > statusMax) {
            throw new IOException(response.uri().getPath() + " returns " + response.statusCode());
        }
        return response.body();
    }

    /// Waits for a page.
    ///
    /// @return false if it didn't come in time
    boolean visit(String path, Deadline deadline) throws IOException, InterruptedException {
        return send(request(path).header("Accept", "text/html"), deadline);
    }

    /// Saves a draft.
    ///
    /// @return false if it wasn't confirmed in time
    boolean save(String path, String source, Deadline deadline) throws IOException, InterruptedException {
        String body = json.writeValueAsString(Map.of("source", source));
        return send(
                request(path).header("Content-Type", "application/json").PUT(HttpRequest.BodyPublishers.ofString(body)),
                deadline);
    }

    /// Adds a small entry to the journal.
    void addWin(Deadline deadline) throws IOException, InterruptedException {
        post("/day/wins", "text=Slept+well", deadline);
    }

    boolean post(String path, String form, Deadline deadline) throws IOException, InterruptedException {
        return send(
                request(path)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form)),
                deadline);
    }

    private boolean send(HttpRequest.Builder request, Deadline deadline) throws IOException, InterruptedException {
        try {
            HttpResponse<Void> response =
                    http.send(request.timeout(deadline.left()).build(), HttpResponse.BodyHandlers.discarding());
            boolean posted = response.request().method().equals("POST") && response.statusCode() == 303;
            if (response.statusCode() / 100 != 2 && response.statusCode() != 503 && !posted) {
                throw new IOException(response.uri() + " returns " + response.statusCode());
            }
            return response.statusCode() != 503;
        } catch (HttpTimeoutException e) {
            return false;
        }
    }

    /// Submits a solution and waits for its judgement.
    ObjectNode submit(String problem, Language language, String source) throws IOException, InterruptedException {
        var body = Map.of("problem", problem, "language", language.id(), "source", source);
        return submit(HttpRequest.newBuilder(URI.create(address + "/api/v1/submissions")), body, 200);
    }

    /// Submits files, and waits only until they're stored.
    ///
    /// @return the URL of its event stream
    URI submitAsync(String exercise, Language language, Map<String, String> files)
            throws IOException, InterruptedException {
        var body = Map.of("problem", exercise, "language", language.id(), "files", files);
        JsonNode accepted = submit(request("/api/v1/submissions?wait=false"), body, 202);
        return URI.create(address + accepted.path("events").asText());
    }

    private ObjectNode submit(HttpRequest.Builder request, Map<String, ?> body, int status)
            throws IOException, InterruptedException {
        request.header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.writeValueAsString(body)));
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != status) {
            throw new IOException("a submission was answered " + response.body());
        }
        return json.readValue(response.body(), ObjectNode.class);
    }

    /// Submits files and waits for the verdict and any follow-up, but not for its explanation.
    Judged verdict(String exercise, Language language, Map<String, String> files)
            throws IOException, InterruptedException {
        Deadline end = Deadline.in(WAIT_MAX);
        long began = System.nanoTime();
        try (Stream<String> lines = events(submitAsync(exercise, language, files))) {
            // The server sends a line at least every 15 seconds.
            Iterator<String> stream = lines.takeWhile(_ -> !end.isOver()).iterator();
            OptionalDouble accepted = OptionalDouble.empty();
            while (stream.hasNext()) {
                String line = stream.next();
                if (line.equals("event: accepted")) {
                    accepted = OptionalDouble.of(Samples.millisSince(began));
                } else if (line.matches("event: (explaining|verdict)") && stream.hasNext()) {
                    String data = stream.next().substring("data: ".length());
                    double millis = Samples.millisSince(began);
                    return new Judged(json.readTree(data), accepted.orElse(millis), millis);
                }
            }
            throw new IOException("no verdict on " + exercise);
        }
    }

    /// Submits files, and waits until the explanation is done.
    ///
    /// @param onVerdict runs as soon as the verdict is known
    SubmissionTimeline explained(String exercise, Language language, Map<String, String> files, Runnable onVerdict)
            throws IOException, InterruptedException {
        Deadline end = Deadline.in(WAIT_MAX);
        long began = System.nanoTime();
        try (Stream<String> lines = events(submitAsync(exercise, language, files))) {
            return SubmissionTimeline.read(lines.takeWhile(_ -> !end.isOver()).iterator(), began, onVerdict);
        }
    }

    private Stream<String> events(URI stream) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(stream).timeout(WAIT_MAX).build(), HttpResponse.BodyHandlers.ofLines())
                .body();
    }

    /// Kills the server, as a crash would.
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /// Kills the server and every process that it started.
    void killAll() throws InterruptedException {
        List<ProcessHandle> started = process.descendants().toList();
        kill();
        started.forEach(ProcessHandle::destroyForcibly);
    }

    ProcessResourceUsage footprint() throws IOException {
        if (!process.isAlive()) {
            throw new IOException("the server has exited with " + process.exitValue());
        }
        return ProcessResourceUsage.of(process.toHandle());
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
