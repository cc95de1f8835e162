package onsite.app.interview;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The interviewer and the tutor word an object design for the candidate's language.
@Tag("slow")
class CandidateLanguageTest {
    @TempDir
    private Path home;

    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void theTutorReadsTheStatementThatTheCandidateSees() throws Exception {
        String tutor = "/api/v1/tutor/object:parking-lot?language=";
        Map<String, String> question = Map.of("text", "Where do I start?");

        assertThat(api.form(tutor + "java", question).body()).contains("`List<Size>`");
        assertThat(api.form(tutor + "python", question).body())
                .contains("`list[Size]`")
                .doesNotContain("List<Size>");
    }

    @Test
    void theInterviewersHintsFollowTheLanguageOfTheDraft() throws Exception {
        SessionId id = SessionId.next(new SecureRandom());
        ExerciseId design = ExerciseId.of("object:parking-lot");
        RoundKind format = Feature.roundKinds(FeatureRegistry.ALL).all().stream()
                .filter(each -> design.is(each.exerciseKind()))
                .findFirst()
                .orElseThrow();
        RoundPlan plan = RoundPlan.single(format.countsAs(), design, 60);
        new MockEventLog(server.store().journal()).append(id, plan, Instant.now());
        String round = "/interview/session/" + id;
        String draft = "/api/v1/drafts/%s/python?round=%s"
                .formatted(new ExerciseStage(design, 1).idAmong(2).shortText(), id);
        assertThat(api.put(draft, "{\"source\": \"//// parking_lot.py\\nspots = []\"}")
                        .statusCode())
                .isEqualTo(204);

        for (int hint = 0; hint < 4; hint++) {
            api.form(round + "/hint", Map.of("item", "0"));
        }

        assertThat(Jsoup.parse(api.get(round).body()).select("#talk-log").text())
                .contains("Keep a list of free spots for each size.")
                .doesNotContain("TreeSet");
    }
}
