package onsite.app.upgrades;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.app.TestContent;
import onsite.app.TestGroup;
import onsite.app.platform.store.Databases;
import onsite.app.platform.text.JudgementJson;
import onsite.concurrency.Interleaving;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A submission that format 226 left in its queue gets its verdict and evidence. The rows are in that format.
@Tag("slow")
@Timeout(300)
class QueuedBeforeUpgradeTest {
    private static final String ID = "01m9f92w8r9621ne9vs9s47000";

    @TempDir
    private Path home;

    @Test
    void aPersonalServerJudgesIt() throws Exception {
        Path database = home.resolve("onsite.db");
        try (var in = new GZIPInputStream(Files.newInputStream(Path.of("src/test/recorded/226/onsite.db.gz")))) {
            Files.copy(in, database);
        }
        try (Handle old = Jdbi.open("jdbc:sqlite:" + database)) {
            addSubmission(old, 1);
        }

        try (var server = ServerProcess.start(home, List.of())) {
            assertJudged(new ApiClient(server.address()));
        }
    }

    @Test
    void aGroupJudgesIt() throws Exception {
        String database = Databases.oldPostgreSql(226);
        try (Handle old = Jdbi.open(database)) {
            old.execute("insert into people (name, at) values ('ada', 0)");
            old.execute("insert into members (person, name, role, at) values (2, 'Ada', 'member', 0)");
            addSubmission(old, 2);
            old.execute(
                    "insert into jobs (task_name, task_instance, execution_time, priority, picked, version,"
                            + " person, edition, language, timed, added)"
                            + " values ('judge', ?, now(), 0, false, 1, 2, 'older', 'java', 0, now())",
                    ID);
        }

        try (var group = TestGroup.start(home, Map.of("ONSITE_DATABASE", database), Clock.systemUTC())) {
            assertJudged(group.signedIn("Ada"));
        }
    }

    private static void addSubmission(Handle old, int person) throws IOException {
        String source = Files.readString(TestContent.FEW.resolve("threads/hit-counter/broken/no-lock.java"));
        String files = new JsonMapper().writeValueAsString(Map.of("HitCounter.java", source));
        old.execute(
                "insert into submissions (person, id, exercise, language, files, scope, at)"
                        + " values (?, ?, 'kata:hit-counter', 'java', ?, 'all', ?)",
                person,
                ID,
                files,
                System.currentTimeMillis());
    }

    private static void assertJudged(ApiClient client) throws Exception {
        String address = "/api/v1/submissions/" + ID;
        assertThat(client.get(address + "/events").body()).contains("event: verdict");

        Judgement judgement = JudgementJson.read(client.get(address).body());
        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judgement.evidence(Interleaving.class).orElseThrow().steps()).isNotEmpty();
    }
}
