package onsite.app.interview.loops;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChosenExerciseTest {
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

    private RoundState begin(String format, String exercise) throws Exception {
        assertThat(api.form("/mocks/single", Map.of("type", format, "choice", exercise))
                        .statusCode())
                .as(format)
                .isIn(303, 307);
        return RoundState.of(new MockEventLog(server.store().journal())
                        .startingWith(RoundPlan.class)
                        .getLast())
                .orElseThrow();
    }

    private String note(RoundState round) throws Exception {
        api.form(round.address() + "/end", Map.of());
        return Jsoup.parse(api.get(round.address()).body()).select("#why").text();
    }

    @Test
    void everyFormatWithOneExerciseAsksTheChosenOne() throws Exception {
        for (RoundKind format : Feature.roundKinds(FeatureRegistry.ALL).all()) {
            List<String> choices = Jsoup.parse(
                            api.get("/mocks/ready?type=" + format.id()).body())
                    .select("#choice option[value~=.]")
                    .eachAttr("value");
            if (format.isAssessment() || format.id().equals("reviews")) {
                assertThat(choices).isEmpty();
                continue;
            }
            assertThat(choices).as(format.id()).isNotEmpty();

            assertThat(begin(format.id(), choices.getLast()).items())
                    .extracting(item -> item.exercise().text())
                    .containsExactly(choices.getLast());
        }
    }

    @Test
    void onlyAnExerciseThatWasSeenIsPractice() throws Exception {
        assertThat(note(begin("coding", "problem:lru-cache"))).doesNotContain("practice");
        assertThat(note(begin("coding", "problem:lru-cache"))).contains("earlier round", "practice");
    }

    @Test
    void anExerciseOfAnotherKindIsRefused() throws Exception {
        assertThat(api.form("/mocks/single", Map.of("type", "design", "choice", "problem:two-sum"))
                        .statusCode())
                .isEqualTo(404);
    }
}
