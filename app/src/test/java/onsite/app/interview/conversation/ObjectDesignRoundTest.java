package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.RecordJson;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
class ObjectDesignRoundTest {
    private static final Path ONE_CLASS = Path.of("src/test/resources/onsite/app/exercises/objectdesign/one-class");

    @Test
    void theGoodDesignWaitsForTheEndAndTheGradeIsForTheCodeAlone(@TempDir Path home) throws Exception {
        var clock = new ConversationPlayer.StoppedClock();
        CommandContext context = TestContext.of(home, System.err, clock);
        try (Server server = Server.start(context, 0)) {
            var round = ConversationPlayer.begin(server, clock, "object-design");
            round.play("ask | text=The lot hands out tickets, and another class keeps track of the free spots.");
            for (int stage = 1; stage <= 3; stage++) {
                round.play("submit | stage=" + stage);
            }
            var tangled = Map.of(
                    "problem",
                    "object:parking-lot",
                    "language",
                    "java",
                    "files",
                    Map.of(
                            "ParkingLot.java", Files.readString(ONE_CLASS.resolve("ParkingLot.java")),
                            "Ticket.java", Files.readString(ONE_CLASS.resolve("Ticket.java"))));
            round.clock.pass(Duration.ofMinutes(5));
            assertThat(round.api
                            .post("/api/v1/submissions", RecordJson.write(tangled))
                            .body())
                    .contains("\"AC\"");
            assertThat(round.page()).doesNotContain("both-designs");

            round.api.form(round.address() + "/end", Map.of());

            var debrief = Jsoup.parse(round.page());
            assertThat(debrief.select("#both-designs svg.classes")).hasSize(2);
            assertThat(debrief.text()).contains("for the code alone");
            assertThat(debrief.select(".round-lines").text()).contains("new Object[]");
        }
    }
}
