package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.runner.ProgramRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A problem's tests are generated before its first submission.
@Tag("slow")
@Timeout(180)
class EarlyTestsTest {
    @TempDir
    private Path home;

    @TempDir
    private Path folder;

    /// Other tests share their generated tests, and their servers prepare nothing.
    private List<String> options() {
        return List.of("-Donsite.generated=" + folder, "-D" + ProgramRunner.LAZY + "=false");
    }

    private ProcessBuilder command(List<String> options, String... words) {
        return ServerProcess.command(home, List.of(), options, words).directory(folder.toFile());
    }

    /// Reads the output to its end, as a pipe would.
    private static String run(ProcessBuilder command) throws Exception {
        Process process = command.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out;
    }

    private boolean hasTests(String slug) throws IOException {
        Path tests = folder.resolve("tests");
        if (!Files.isDirectory(tests)) {
            return false;
        }
        try (Stream<Path> files = Files.list(tests)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith(slug + "-"));
        }
    }

    private void awaitTests(String slug) throws Exception {
        while (!hasTests(slug)) {
            Thread.sleep(50);
        }
    }

    @Tag("long")
    @Test
    void startHasTheServerGenerateThem() throws Exception {
        try (var _ = ServerProcess.start(home, List.of(), options())) {
            run(command(List.of(), "start", "two-sum", "--lang", "python"));

            awaitTests("two-sum");
        }
    }

    @Tag("long")
    @Test
    void startWithoutAServerDoesNotWaitForThem() throws Exception {
        Path pipe = folder.resolve("pipe");
        run(new ProcessBuilder("mkfifo", pipe.toString()));
        // This launcher can't end before the test reads the pipe.
        Path launcher = Files.writeString(folder.resolve("onsite"), "echo \"$@\" > pipe\n");
        List<String> options = List.of("-Donsite.launcher=" + launcher);

        run(command(options, "start", "two-sum", "--lang", "java"));

        String words = run(new ProcessBuilder("cat", pipe.toString())).strip();
        assertThat(words).isEqualTo("prepare --lang java two-sum");
        run(command(options(), words.split(" ")));
        assertThat(hasTests("two-sum")).isTrue();
    }

    @Tag("long")
    @Test
    void watchGeneratesThemWhileTheFileIsStillEmpty() throws Exception {
        Files.createFile(folder.resolve("a.py"));
        Process watch =
                command(options(), "watch", "--problem", "two-sum", "a.py").start();
        try {
            awaitTests("two-sum");
        } finally {
            watch.destroyForcibly().waitFor();
        }
    }

    @Tag("long")
    @Test
    void todayGeneratesThoseOfItsList() throws Exception {
        try (var server = ServerProcess.start(home, List.of(), options())) {
            String page = new ApiClient(server.address()).get("/today").body();

            Matcher listed =
                    Pattern.compile("big\" href=\"/problems/([a-z0-9-]+)").matcher(page);

            assertThat(listed.find()).isTrue();
            awaitTests(listed.group(1));
        }
    }
}
