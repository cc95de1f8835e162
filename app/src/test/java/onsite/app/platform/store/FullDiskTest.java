package onsite.app.platform.store;

import static onsite.app.ApiClient.SOLUTION;
import static onsite.app.ApiClient.assertProblem;
import static onsite.app.ApiClient.body;
import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import onsite.app.ApiClient;
import onsite.app.RootCommand;
import onsite.app.Server;
import onsite.app.SmallDisk;
import onsite.app.TestContent;
import onsite.app.TestContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A data folder on a disk of its own that fills up. Needs the right to mount one.
@Tag("slow")
@Timeout(180)
@Tag("root")
class FullDiskTest {
    /// Large enough that what the log of SQLite has left can't take many of them.
    private static final String LARGE = "# " + "x".repeat(200_000) + "\n";

    private static final int TRIES = 2_000;

    @TempDir
    private static Path parent;

    private static SmallDisk disk;

    /// For exports. On the other one, the judge deletes files whenever it's done with them.
    @TempDir
    private static Path otherParent;

    private static SmallDisk other;

    @BeforeAll
    static void mount() {
        disk = SmallDisk.mount(parent, "512m");
        other = SmallDisk.mount(otherParent, "16m");
    }

    @AfterAll
    static void unmount() {
        if (disk != null) {
            disk.close();
        }
        if (other != null) {
            other.close();
        }
    }

    /// SQLite's log may have room for the first, and the judge may free some.
    private static HttpResponse<String> untilRefused(Callable<HttpResponse<String>> request) throws Exception {
        for (int i = 0; i < TRIES; i++) {
            disk.fill();
            HttpResponse<String> answer = request.call();
            if (answer.statusCode() == 507) {
                return answer;
            }
        }
        throw new AssertionError("the disk never filled up");
    }

    @Test
    void aFullDiskIsCalledOneAndWorkGoesOnWhenThereIsSpace() throws Exception {
        Path home = disk.folder().resolve("home");
        String full = "The disk is full";
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            String right = body("two-sum", "python", SOLUTION);
            assertThat(json(api.post("/api/v1/submissions", right))
                            .get("verdict")
                            .textValue())
                    .isEqualTo("AC");
            Path filler = disk.fill();

            String draft = "{\"source\":\"" + LARGE.strip() + "\"}";
            assertProblem(
                    untilRefused(() ->
                            api.send(api.to("/api/v1/drafts/two-sum/python").PUT(BodyPublishers.ofString(draft)))),
                    507,
                    full);
            String large = body("two-sum", "python", LARGE + SOLUTION);
            assertProblem(untilRefused(() -> api.post("/api/v1/submissions?wait=false", large)), 507, full);
            var page = untilRefused(() -> api.send(api.to("/day/wins")
                    .header("Accept", "text/html")
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString("text=" + "x".repeat(499)))));
            assertThat(page.body()).contains("<h1", full);
            assertThat(api.get("/today").statusCode()).isEqualTo(200);
            Path otherFiller = other.fill();
            assertThat(exported(home, other.folder().resolve("export.json"))).contains(full);

            Files.delete(filler);
            Files.delete(otherFiller);
            assertThat(json(api.post("/api/v1/submissions", right))
                            .get("verdict")
                            .textValue())
                    .isEqualTo("AC");
            assertThat(exported(home, other.folder().resolve("export.json"))).contains("Wrote");
        }
        disk.fill();
        assertThatThrownBy(() -> Store.open(disk.folder().resolve("home/onsite.db")))
                .isInstanceOf(DiskFullException.class)
                .hasMessageContaining(full);
    }

    @Test
    void aRightProgramGetsNoVerdictUntilThereIsRoomToCompileIt(@TempDir Path folder) throws Exception {
        try (SmallDisk small = SmallDisk.mount(folder, "32m")) {
            Path home = small.folder().resolve("home");
            assertThat(judgedInGo(home)).contains("Accepted");
            var said = new ByteArrayOutputStream();
            var out = new PrintStream(said, true, StandardCharsets.UTF_8);
            RootCommand.run(TestContext.of(home, out), port -> 0, "doctor");
            assertThat(said.toString(StandardCharsets.UTF_8)).containsIgnoringWhitespaces("MB are free for");

            Path filler = small.fill();
            for (int room : List.of(0, 300_000)) {
                try (var file = new RandomAccessFile(filler.toFile(), "rw")) {
                    file.setLength(file.length() - room);
                }
                assertThat(judgedInGo(home)).contains("the disk is full").endsWith("exit 3");
            }
            Files.delete(filler);
            assertThat(judgedInGo(home)).contains("Accepted");

            small.remount("noexec");
            assertThat(judgedInGo(home)).contains("(noexec)").endsWith("exit 3");
        }
    }

    @Test
    void aCompiledProgramThatIsGoneIsNoRuntimeError(@TempDir Path home) throws Exception {
        Path file = TestContent.ALL.resolve("problems/two-sum/submissions/accepted/solution.go");
        String right = body("two-sum", "go", Files.readString(file));
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            assertThat(json(api.post("/api/v1/submissions", right))
                            .get("verdict")
                            .asText())
                    .isEqualTo("AC");
            try (var files = Files.walk(home.resolve("cache/builds"))) {
                Files.delete(files.filter(each -> each.endsWith("out/program"))
                        .findAny()
                        .orElseThrow());
            }

            assertThat(api.post("/api/v1/submissions", right).body())
                    .contains("\"JE\"", "one of its own files is missing");
        }
    }

    private static String judgedInGo(Path home) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        Path file = TestContent.ALL.resolve("problems/two-sum/submissions/accepted/solution.go");
        int exit = RootCommand.run(
                TestContext.of(home, out), port -> 0, "judge", "--no-explain", "--problem", "two-sum", file.toString());
        return said.toString(StandardCharsets.UTF_8) + "exit " + exit;
    }

    /// What the command says.
    private static String exported(Path home, Path file) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        RootCommand.run(TestContext.of(home, out), port -> 0, "export", file.toString());
        return said.toString(StandardCharsets.UTF_8);
    }
}
