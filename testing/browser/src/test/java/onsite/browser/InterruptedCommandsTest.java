package onsite.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `./onsite` is paused or killed in the middle of its work.
@Tag("long")
final class InterruptedCommandsTest {
    @TempDir
    private Path folder;

    private Process onsite(String... words) throws IOException {
        var builder = new ProcessBuilder("../../onsite").redirectErrorStream(true);
        builder.command().addAll(List.of(words));
        builder.environment().put("ONSITE_HOME", folder.resolve("home").toString());
        builder.environment()
                .put("JDK_JAVA_OPTIONS", "'-Donsite.toolchains=" + System.getProperty("onsite.toolchains") + "'");
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String numbered(int count, String line) {
        return IntStream.range(0, count)
                .mapToObj(i -> line.replace("#", "" + i))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static void signal(String name, Process process) throws Exception {
        var command = new ArrayList<>(List.of("sh", "-c", "kill -s \"$@\"", "sh", name, "" + process.pid()));
        process.descendants().forEach(each -> command.add("" + each.pid()));
        new ProcessBuilder(command).start().waitFor();
    }

    @Test
    void aPauseWhileGoCompilesIsNoCompileError() throws Exception {
        Path right = Path.of("../../content/problems/two-sum/submissions/accepted/solution.go");
        assertThat(output(onsite("judge", "--no-explain", "--problem", "two-sum", right.toString())))
                .contains("Accepted");
        String ballast = numbered(1_500, "func f#(m map[int]string) { for k := range m { m[k] += m[#] } }");
        Path large = Files.writeString(folder.resolve("solution.go"), Files.readString(right) + ballast);

        Process judge = onsite("judge", "--no-explain", "--problem", "two-sum", large.toString());
        while (judge.descendants()
                .noneMatch(each -> each.info().commandLine().orElse("").contains("/compile "))) {
            assertThat(judge.waitFor(Duration.ofMillis(1)))
                    .as("ended before it compiled")
                    .isFalse();
        }
        signal("STOP", judge);
        try {
            Thread.sleep(Duration.ofSeconds(23)); // longer than a compiler may take
        } finally {
            signal("CONT", judge);
        }

        assertThat(output(judge)).contains("✓ Accepted");
    }

    @Test
    void aKilledImportIsCompletedByTheSameCommand() throws Exception {
        Path table = Files.writeString(
                folder.resolve("table.csv"),
                "Company,Role,Applied\nAcme,Backend,2026-03-01\n"
                        + numbered(15_000, "Company #,Backend,2026-05-01")
                        + "Acme,Backend,2026-11-01\n");
        output(onsite("stats")); // creates the database

        Process first = onsite("applications", table.toString());
        while (applications() == 0 && !first.waitFor(Duration.ofMillis(1))) {
            Thread.onSpinWait();
        }
        first.destroyForcibly().waitFor();
        String said = output(onsite("applications", table.toString()));

        assertThat(applications()).as(said).isEqualTo(15_002);
    }

    private int applications() throws SQLException {
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("home/onsite.db"));
                var query = database.prepareStatement("select count(*) from entries where kind = 'application'");
                var rows = query.executeQuery()) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
