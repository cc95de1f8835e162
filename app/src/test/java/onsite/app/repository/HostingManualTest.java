package onsite.app.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.testing.TestPostgreSql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the manual's own commands on a real PostgreSQL. Stand-ins replace the programs that need root.
@Timeout(300)
class HostingManualTest {
    private static final String STOP = "systemctl stop onsite-*";
    private static final String START = "systemctl start onsite-server@7401 onsite-server@7402 onsite-worker";

    @TempDir
    private Path folder;

    private int port;

    /// @param calls of `systemctl` and `apt`
    private record Outcome(int status, String output, List<String> calls) {}

    @Test
    @Tag("slow")
    void backupRestoreAndUpgradeWorkTwiceAndStopAtTheFirstFailure() throws Exception {
        port = URI.create(TestPostgreSql.newDatabase().replace("jdbc:", "")).getPort();
        standIn("runuser", "shift 3; exec \"$@\"");
        standIn("install", "for last; do :; done; mkdir -p \"$last\"");
        standIn("systemctl", "echo systemctl \"$@\" >> \"$CALLS\"");
        standIn("apt", "echo apt \"$1\" >> \"$CALLS\"");
        assertThat(run("createdb onsite").status()).isZero();
        query("onsite", "create table notes as select 'dumped' as note");
        query("onsite", "create table people as select 1 as n, 'ada' as name");
        query("onsite", "create table members as select 1 as person, 'old' as password, 'teacher' as role");

        upgradesTwice();
        assertThat(follow("Back up").status()).isZero();
        assertThat(follow("Back up").status()).isZero();
        stopsIfTheDumpFails();
        stopsIfTheDumpIsDamaged();
        restoresTwice();
    }

    private void upgradesTwice() throws Exception {
        for (int i = 0; i < 2; i++) {
            Outcome upgrade = follow("Upgrade");
            assertThat(upgrade.calls()).as(upgrade.output()).containsExactly(STOP, "apt install", START);
        }
        assertThat(run("ls backups/upgrade-*.dump").output().lines()).hasSize(2);

        standIn("apt", "exit 100");
        assertFailed(follow("Upgrade"), "The upgrade failed", STOP);
        standIn("apt", "echo apt \"$1\" >> \"$CALLS\"");
    }

    private void stopsIfTheDumpFails() throws Exception {
        String dumps = run("cksum backups/*.dump").output();
        standIn("pg_dump", "echo half > \"$4\"; exit 1");

        assertFailed(follow("Back up"), "The backup failed");
        assertFailed(follow("Upgrade"), "The upgrade failed", STOP);

        assertThat(run("cksum backups/*.dump").output()).isEqualTo(dumps);
    }

    private void stopsIfTheDumpIsDamaged() throws Exception {
        Path dump = folder.resolve("backups/now.dump");
        byte[] intact = Files.readAllBytes(dump);
        Files.writeString(dump, "damaged");

        assertFailed(follow("Restore"), "The restore failed", STOP);

        assertThat(query("onsite", "select note from notes")).isEqualTo("dumped");
        Files.write(dump, intact);
    }

    private void restoresTwice() throws Exception {
        for (String note : List.of("first", "second")) {
            query("onsite", "update notes set note = '" + note + "'");
            query("onsite", "update members set password = '" + note + "', role = 'member'");
            Outcome restore = follow("Restore");
            assertThat(restore.calls()).as(restore.output()).containsExactly(STOP, START);
            assertThat(query("onsite", "select note from notes")).isEqualTo("dumped");
            assertThat(query("onsite", "select password, role from members")).isEqualTo(note + "|member");
        }
        List<String> kept = query("postgres", "select datname from pg_database where datname ~ '_before_' order by 1")
                .lines()
                .toList();
        assertThat(kept).hasSize(2);
        assertThat(query(kept.getFirst(), "select note from notes")).isEqualTo("first");
        assertThat(query(kept.getLast(), "select note from notes")).isEqualTo("second");
    }

    @Test
    void nginxLogsNoRequest() throws IOException {
        List<String> servers = List.of(block("hosting.md", "## nginx", "nginx").split("\nserver \\{"));

        assertThat(servers.subList(1, servers.size()))
                .isNotEmpty()
                .allSatisfy(server -> assertThat(server)
                        .contains("\n    access_log off;", "\n    error_log /var/log/nginx/error.log emerg;"));
    }

    private static void assertFailed(Outcome outcome, String sentence, String... calls) {
        assertThat(outcome.status()).isNotZero();
        assertThat(outcome.output()).contains(sentence);
        assertThat(outcome.calls()).containsExactly(calls);
    }

    private static String block(String page, String heading, String language) throws IOException {
        String manual = Files.readString(Path.of("../docs", page));
        String fence = "```" + language + "\n";
        int begin = manual.indexOf(fence, manual.indexOf(heading + "\n")) + fence.length();
        return manual.substring(begin, manual.indexOf("```", begin));
    }

    private Outcome follow(String heading) throws Exception {
        return run(block("hosting.md", "## " + heading, "sh").replace("/var/backups/onsite", folder + "/backups"));
    }

    private String query(String database, String sql) throws Exception {
        Outcome outcome = run("psql -At -d " + database + " -c \"" + sql + "\"");
        assertThat(outcome.status()).as(outcome.output()).isZero();
        return outcome.output().strip();
    }

    private void standIn(String name, String script) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Outcome run(String script) throws Exception {
        Path calls = Files.writeString(folder.resolve("calls"), "");
        var builder = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        folder + "/bin:" + System.getenv("PATH"),
                        "CALLS",
                        calls.toString(),
                        "PGHOST",
                        "127.0.0.1",
                        "PGPORT",
                        "" + port,
                        "PGUSER",
                        "onsite",
                        "PGDATABASE",
                        "postgres"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output, Files.readAllLines(calls));
    }
}
