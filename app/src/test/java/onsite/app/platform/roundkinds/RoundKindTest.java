package onsite.app.platform.roundkinds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Patterns;
import onsite.app.RecordedPractice;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.mcp.McpCommand;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.lifecycle.ExerciseTypeFeature;
import onsite.app.platform.text.Terminal;
import onsite.app.toy.ToyType;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Agenda;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The kind `manners` exists only in [ToyType#roundKinds].
@Tag("slow")
@Timeout(120)
class RoundKindTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() throws IOException {
        Path content = home.resolve("content");
        try (Stream<Path> files = Files.walk(RecordedPractice.CONTENT)) {
            for (Path file : files.toList()) {
                Files.copy(file, content.resolve(RecordedPractice.CONTENT.relativize(file)));
            }
        }
        ToyType.writeGreeting(content);
        server = Server.start(context(System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static CommandContext context(PrintStream out) {
        CommandContext usual = TestContext.of(home, System.err);
        List<Feature> features = new ArrayList<>(FeatureRegistry.ALL);
        features.add(new ExerciseTypeFeature<>(new ToyType()));
        return new CommandContext(
                Terminal.of(out, System.err, false, false, Map.of()),
                usual.environment(),
                usual.userHome(),
                home.resolve("content"),
                Optional.empty(),
                usual.clock(),
                features);
    }

    private static String begin(String type) throws Exception {
        return api.form("/mocks/single", Map.of("type", type))
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    /// @return its debrief
    private static String solve(String round) throws Exception {
        api.post("/api/v1/submissions", ApiClient.body("toy:greeting", "python", "print('hello')"));
        api.form(round + "/end", Map.of());
        return api.get(round).body();
    }

    @Test
    void theMenuListsItInItsPlace() throws Exception {
        assertThat(api.get("/mocks").body())
                .containsSubsequence("value=\"coding\"", "value=\"manners\">Manners", "7 min", "value=\"levels\"");
    }

    @Test
    void itsRoomAnswersProbesAndHintsAndItsRuleScoresIt() throws Exception {
        assertThat(solve(begin("manners")))
                .contains("counts as a yes, for the code alone")
                .doesNotContain("gave it away");
        String round = begin("manners");
        assertThat(api.get(round).body())
                .contains("id=\"editor\"", "Get a hint")
                .doesNotContain("English.");

        api.form(round + "/ask", Map.of("item", "0", "question", "0"));
        api.form(round + "/probe", Map.of("item", "0"));
        api.form(round + "/ask", Map.of("item", "0", "text", "My plan is to print a word."));
        for (int hint = 0; hint < 3; hint++) {
            api.form(round + "/hint", Map.of("item", "0"));
        }

        String probe = Agenda.CODING.askApproach();
        assertThat(api.get(round).body()).containsSubsequence("English.", probe, "Think of a phone call.");
        assertThat(solve(round)).contains("The third hint gave it away.");
    }

    @Test
    void anAssistantHoldsIt() throws Exception {
        Pipe requests = Pipe.open();
        Pipe replies = Pipe.open();
        var command = new McpCommand(context(printer(replies)), Channels.newInputStream(requests.source()));
        Thread.ofPlatform().daemon().start(command);
        try (PrintStream out = printer(requests)) {
            var app = new McpApp(out, new BufferedReader(Channels.newReader(replies.source(), StandardCharsets.UTF_8)));
            app.initialize();

            assertThat(app.request("tools/list", Map.of())).contains("\"manners\"");
            String opening = app.call("start_round", Map.of("kind", "manners"));
            String round = Patterns.find("id is (\\w+)", opening);

            assertThat(opening).contains("Greet the interviewer.", "Which language do you speak? English.");
            assertThat(app.call("say", Map.of("round", round, "words", "Which language?", "reply", "English.")))
                    .contains("Interviewer: English.");
            assertThat(app.call("use_tool", Map.of("round", round, "name", "give_hint")))
                    .contains("Think of a phone call.");
        }
    }

    @Test
    void anUnknownFormatIsRefusedAndEveryRoundTypeNamesOne() throws Exception {
        HttpResponse<String> refused = api.form("/mocks/single", Map.of("type", "nonsense"));
        RoundKinds formats = Feature.roundKinds(FeatureRegistry.ALL);

        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("nonsense", "manners");
        assertThat(RoundType.values())
                .allMatch(type -> formats.named(type.id()).orElseThrow().countsAs() == type);
    }

    @Test
    void theRoomOfACodeReviewSaysWhatItIs(@TempDir Path other) throws Exception {
        CommandContext usual = TestContext.of(other, System.err);
        try (Server withReviews = Server.start(usual, 0)) {
            var client = new ApiClient(withReviews.address());
            String headers = client.form("/mocks/single", Map.of("type", "reviews"))
                    .headers()
                    .toString();
            String round = "/interview/session/" + Patterns.find("round=(\\w+)", headers);

            assertThat(client.get(round).body()).contains("Start the review").doesNotContain("System design");
        }
    }

    private static PrintStream printer(Pipe pipe) {
        return new PrintStream(Channels.newOutputStream(pipe.sink()), true, StandardCharsets.UTF_8);
    }

    private record McpApp(PrintStream out, BufferedReader in) {
        void initialize() throws IOException {
            var client = Map.of("name", "test", "version", "1");
            request(
                    "initialize",
                    Map.of("protocolVersion", "2024-11-05", "capabilities", Map.of(), "clientInfo", client));
            out.println(JSON.writeValueAsString(Map.of("jsonrpc", "2.0", "method", "notifications/initialized")));
        }

        String call(String tool, Map<String, String> arguments) throws IOException {
            return request("tools/call", Map.of("name", tool, "arguments", arguments));
        }

        String request(String method, Map<String, Object> parameters) throws IOException {
            out.println(
                    JSON.writeValueAsString(Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", parameters)));
            return in.readLine();
        }
    }
}
