package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.app.RecordedCandidate.MovedClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cards that people write, and how many new cards a day has.
@Tag("slow")
class OwnCardsTest {
    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        server = Server.start(RecordedPractice.surroundings(home, clock, System.out), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String find(String page, String pattern) throws Exception {
        return Pattern.compile(pattern)
                .matcher(api.get(page).body())
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }

    @Test
    void aCardIsWrittenReviewedAndNotReplacedUnseen() throws Exception {
        String card = find("/cards", "action=\"(/cards/\\w+)\"");
        assertThat(api.form(card, Map.of("question", "Why Raft?")).body())
                .contains("Write the answer.", "Why Raft?</textarea>");
        assertThat(api.form(card, Map.of("question", "Why Raft?", "answer", "It's *clear*.", "seen", ""))
                        .statusCode())
                .isEqualTo(303);

        assertThat(api.get("/review?show=1").body()).contains("Your cards", "Why Raft?", "<em>clear</em>");
        assertThat(api.get("/practice/card").body()).contains("Why Raft?", "Write a card");
        assertThat(api.form(card, Map.of("question", "Why Paxos?", "answer", "Age.", "seen", ""))
                        .body())
                .contains("another tab", "Why Paxos?");

        api.form(card + "/remove", Map.of());
        assertThat(api.get("/review").body()).doesNotContain("Why Raft?");
        api.form(card + "/restore", Map.of());
        assertThat(api.get("/review").body()).contains("Why Raft?");
    }

    @Test
    void tenNewCardsADayAreTenEvenIfTheyComeBackThatDay() throws Exception {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 30; i++) {
            String card = find("/review", "name=\"card\" value=\"(.*?)\"");
            if (!card.isEmpty()) {
                api.form("/review", Map.of("card", card, "rating", "3", "seen", seen.add(card) ? "0" : "1"));
            }
            clock.pass(Duration.ofMinutes(3));
        }

        assertThat(seen).hasSize(10);
    }
}
