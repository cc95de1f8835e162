package onsite.app.interview.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.ServerProcess;
import onsite.app.TestContext;
import onsite.localmodels.models.PretrainedModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What becomes of a recording when something goes wrong.
@Tag("slow")
@Timeout(300)
class SpeakingTest {
    private static final int SECOND = 32_000;

    @TempDir
    private Path home;

    private static String begin(ApiClient api) throws Exception {
        return api.form("/interview/two-sum", Map.of())
                .headers()
                .firstValue("Location")
                .orElseThrow()
                .replaceFirst(".*/", "");
    }

    private static HttpResponse<String> sound(ApiClient api, String subject, Object at, int bytes) throws Exception {
        return api.send(
                api.to("/speaking/" + subject + "/sound?at=" + at).POST(BodyPublishers.ofByteArray(new byte[bytes])));
    }

    private static HttpResponse<String> sound(ApiClient api, String subject) throws Exception {
        return sound(api, subject, Instant.now().toEpochMilli(), SECOND);
    }

    /// Files of the right size, with nothing in them.
    private void installBrokenModel() throws IOException {
        for (PretrainedModel.File file : PretrainedModel.HEARING.files()) {
            Path path = home.resolve("models/hearing").resolve(file.path());
            Files.createDirectories(path.getParent());
            try (var empty = new RandomAccessFile(path.toFile(), "rw")) {
                empty.setLength(file.bytes());
            }
        }
    }

    /// The recordings that a process still holds open.
    private static List<String> held(String process) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc", process, "fd"))) {
            return open.map(SpeakingTest::target)
                    .filter(file -> file.contains("/recording-"))
                    .toList();
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return ""; // closed meanwhile
        }
    }

    private Server start() throws Exception {
        return Server.start(TestContext.of(home, System.err), 0);
    }

    @Test
    void soundIsRefusedWithASentenceAndGoneAfterAFailure() throws Exception {
        try (Server server = start()) {
            var api = new ApiClient(server.address());
            String round = begin(api);
            assertThat(api.get("/speaking/controls").body())
                    .contains("model-offer")
                    .doesNotContain("data-ready");
            ApiClient.assertProblem(sound(api, round), 409, "needs the speech model");
            assertThat(api.get("/setup/models/offer").body()).contains("Download 65 MB");

            installBrokenModel();
            ApiClient.assertProblem(sound(api, "story:nothing"), 404, "no round, story or question");
            ApiClient.assertProblem(sound(api, round, "noon", SECOND), 422, "last two minutes");
            ApiClient.assertProblem(sound(api, round, Instant.now().toEpochMilli(), 7), 422, "16-bit");
            ApiClient.assertProblem(sound(api, round, Instant.now().toEpochMilli(), 20 * SECOND), 413, "the limit");
            assertThat(sound(api, round).statusCode()).isEqualTo(204);
            assertThat(held("self")).singleElement().asString().endsWith("(deleted)");

            api.form("/interview/session/" + round + "/end", Map.of());
            String summary;
            do {
                summary = api.get("/transcripts/" + round + "/summary").body();
            } while (summary.contains("data-waiting"));

            assertThat(summary).contains("transcribe the recording, and has deleted the audio");
            assertThat(held("self")).isEmpty();
            ApiClient.assertProblem(sound(api, round), 409, "paused or over");
            api.form("/transcripts/" + round + "/delete", Map.of());
            assertThat(api.get("/transcripts/" + round).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void aRoundIsNotReadBeforeItsTranscriptIsMade() throws Exception {
        installBrokenModel();
        try (Server server = start()) {
            var api = new ApiClient(server.address());
            String round = begin(api);
            String session = "/interview/session/" + round;
            api.form(
                    session + "/approach", Map.of("item", "0", "text", "I use a hash map.", "time", "n", "space", "n"));
            sound(api, round);
            api.form(session + "/end", Map.of());

            assertThat(api.get(session).body())
                    .contains("still transcribing your recording")
                    .doesNotContain("id=\"request\"");
            for (String reader : List.of("friend", "reply", "server")) {
                ApiClient.assertProblem(
                        api.form("/read/round/" + round + "/" + reader, Map.of("grade", "no", "reply", "Grade: no")),
                        409,
                        "still transcribing");
            }

            String summary;
            do {
                summary = api.get("/transcripts/" + round + "/summary").body();
            } while (summary.contains("data-waiting") || api.get(session).body().contains("still transcribing"));
            assertThat(api.get(session).body()).contains("id=\"request\"");
        }
    }

    @Test
    void aCrashLeavesNoSoundAndTheDebriefSaysSo() throws Exception {
        installBrokenModel();
        String round;
        try (ServerProcess killed = ServerProcess.start(home, List.of())) {
            var api = new ApiClient(killed.address());
            round = begin(api);
            assertThat(sound(api, round).statusCode()).isEqualTo(204);
        }
        assertThat(home).isDirectoryNotContaining("glob:**/recording-*");

        try (Server server = start()) {
            assertThat(new ApiClient(server.address())
                            .get("/transcripts/" + round)
                            .body())
                    .contains("Onsite was stopped before it could transcribe the recording");
        }
    }
}
