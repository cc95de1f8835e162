package onsite.app.platform.web;

import static onsite.app.ApiClient.SOLUTION;
import static onsite.app.ApiClient.assertProblem;
import static onsite.app.ApiClient.body;
import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/// Clients that go away in the middle, ask for too much at once, or send what is no request.
@Tag("slow")
@Timeout(180)
class RudeClientsTest {
    private static final int SUBMISSIONS = 150;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        fill();
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /// More than the sockets between two programs hold, so that an export waits for its reader.
    private static void fill() {
        var random = new Random(2);
        Instant now = Instant.parse("2026-11-24T12:00:00Z");
        String source = "// " + "x".repeat(60_000);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            for (int i = 0; i < SUBMISSIONS; i++) {
                SubmissionId id = SubmissionId.next(now, random);
                var submission = Submission.of(new Slug("two-sum"), Language.JAVA, source);
                store.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), now);
                store.submissions().judged(id, Judgements.accepted(), now);
            }
        }
    }

    private static Socket asking(String path) throws IOException {
        URI address = URI.create(server.address());
        var socket = new Socket(address.getHost(), address.getPort());
        socket.setReceiveBufferSize(4096);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: text/html\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /// Goes away as a crashed client does, which resets the connection.
    private static void leave(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Test
    void oneExportRunsAtATimeAndNobodyWhoLeavesIsAnError() throws Exception {
        var root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        var heard = new ListAppender<ILoggingEvent>();
        heard.start();
        root.addAppender(heard);
        try {
            Socket export = asking("/export.json");
            assertThat(export.getInputStream().read()).isEqualTo('H'); // it has begun
            assertProblem(api.get("/export.json"), 429, "Another export is in progress");
            leave(export);
            while (api.get("/export.json").statusCode() == 429) {
                Thread.onSpinWait(); // until the server noticed
            }
            for (String path : new String[] {"/submissions", "/problems", "/api/v1/problems"}) {
                Socket page = asking(path);
                assertThat(page.getInputStream().read()).isEqualTo('H');
                leave(page);
            }
            String id = json(api.post("/api/v1/submissions?wait=false", body("two-sum", "python", SOLUTION)))
                    .get("id")
                    .textValue();
            Socket events = asking("/api/v1/submissions/" + id + "/events");
            assertThat(events.getInputStream().read()).isEqualTo('H');
            leave(events);
            assertThat(api.lines("/api/v1/submissions/" + id + "/events").body())
                    .contains("event: verdict");
        } finally {
            root.detachAppender(heard);
        }
        assertThat(heard.list)
                .filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "multipart/form-data",
                "multipart/form-data; boundary=",
                "multipart/form-data; boundary=x",
                "multipart/form-data; boundary=\"",
                "multipart/mixed; boundary=x"
            })
    void aMultipartRequestIsRefusedWithASentence(String type) throws Exception {
        for (String path : new String[] {"/day/wins", "/applications", "/api/v1/submissions"}) {
            for (String sent : new String[] {"", "--x\r\nnonsense", "--x\r\nContent-Disposition"}) {
                var request = api.to(path).header("Content-Type", type).POST(BodyPublishers.ofString(sent));
                assertProblem(api.send(request), 400, "doesn't read multipart requests");
            }
        }
    }
}
