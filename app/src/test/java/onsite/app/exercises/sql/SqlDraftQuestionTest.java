package onsite.app.exercises.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the interviewer asks about a wrong schema, transaction or index once the judge has checked it.
@Tag("slow")
@Timeout(600)
class SqlDraftQuestionTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        var context = TestContext.of(home, TestContent.ALL, System.err, Clock.systemUTC());
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            follows                 | wrong_answer/FollowsYourself | Start with the example's data. | VALUES (1, 1)
            follows                 | wrong_answer/CascadesOneSide | against your schema            | DELETE FROM users
            last-item-in-stock      | wrong_answer/NoTransaction   | in the tables at the end       | B: INSERT
            last-item-in-stock      | wrong_answer/SharedLock      | end in an error                | deadlock
            last-item-in-stock      | wrong_answer/LocksTheTable   | really have to wait            | B waits for a lock
            one-index-three-queries | too_much_work/OnePass        | have to read                   | the largest account
            one-index-three-queries | wrong_answer/Between         | your query return              | :until is
            """)
    void theQuestionIsAboutWhatFails(String slug, String draft, String question, String evidence) throws Exception {
        String source = Files.readString(TestContent.ALL.resolve("sql/" + slug + "/submissions/" + draft + ".sql"));

        assertThat(replyToCheck(slug, source)).contains(question, evidence).doesNotContain("-- refused");
    }

    @Test
    @Tag("long")
    void withTooManyIndexesTheQuestionIsAboutWrites() throws Exception {
        String slug = "one-index-three-queries";
        String right = Files.readString(TestContent.ALL.resolve("sql/" + slug + "/submissions/accepted/Solution.sql"));
        String needless = "CREATE INDEX ON payments (id, status);\nCREATE INDEX ON payments (id, created_at);\n";

        assertThat(replyToCheck(slug, needless + right)).contains("What do your indexes cost on each write?");
    }

    private static String replyToCheck(String slug, String source) throws Exception {
        SessionId id = SessionId.next(new SecureRandom());
        RoundPlan plan = RoundPlan.single(RoundType.DOMAIN, new ExerciseId("sql", new Slug(slug)), 60);
        new MockEventLog(server.store().journal()).append(id, plan, Instant.now());
        api.put("/api/v1/drafts/sql:" + slug + "/sql?round=" + id, JSON.writeValueAsString(Map.of("source", source)));

        String round = "/interview/session/" + id;
        api.form(round + "/check", Map.of("item", "0"));
        JsonNode lines = briefing(id).path("lines");
        return lines.path(lines.size() - 1).asText();
    }

    private static JsonNode briefing(SessionId round) throws Exception {
        return ApiClient.json(api.get("/api/v1/briefings/" + round));
    }
}
