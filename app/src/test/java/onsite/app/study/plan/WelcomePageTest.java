package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first page that a newcomer sees.
@Tag("slow")
class WelcomePageTest {
    private static Document page;

    @BeforeAll
    static void open(@TempDir Path home) throws Exception {
        var context = TestContext.of(home, System.err);
        try (Server server = Server.start(context, 0)) {
            page = Jsoup.parse(new ApiClient(server.address()).get("/welcome").body());
        }
    }

    @Test
    void itSaysWhatOnsiteDoesWithOnePicture() {
        assertThat(page.select("#strengths").text())
                .contains("failing input", "backward", "thread schedule", "under load", "real servers", "SQL", "labs");
        assertThat(page.select(".promise figure svg[role=img][aria-label]")).hasSize(1);
    }

    @Test
    void itSaysWhatNeedsALanguageModel() {
        assertThat(page.select("#needs-model").text())
                .contains("None of this needs a language model", "The tutor needs one", "a model or a friend");
    }

    @Test
    void itPromisesNoSpeedThatDependsOnTheComputer() {
        assertThat(page.select(".promise").text()).isNotEmpty().doesNotContain("milliseconds");
    }

    @Test
    void theFirstQuestionIsTheOnlyThingToDo() {
        assertThat(page.select("h1").eachText()).containsExactly("Where are you interviewing?");
        assertThat(page.select(".question + .promise")).hasSize(1);
        assertThat(page.select(".promise a, .promise button")).isEmpty();
    }
}
