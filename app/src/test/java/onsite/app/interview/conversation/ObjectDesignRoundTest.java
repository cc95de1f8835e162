package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RoundSample;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.RoundType;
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
        var clock = new MovedClock();
        CommandContext context = TestContext.of(home, System.err, clock);
        try (Server server = Server.start(context, 0)) {
            ExerciseId design = ExerciseId.of("object:parking-lot");
            var round = RoundClient.begin(server, RoundType.OBJECT_DESIGN, design, clock.instant());
            round.say("The lot hands out tickets, and another class keeps track of the free spots.");
            RoundSample sample = RoundSample.of("object-design");
            for (int stage = 1; stage <= 3; stage++) {
                clock.pass(Duration.ofMinutes(5));
                String id = new ExerciseStage(design, stage)
                        .idAmong(sample.right().size())
                        .shortText();
                var body = Map.of(
                        "problem",
                        id,
                        "language",
                        "java",
                        "files",
                        sample.files(sample.right().get(stage - 1)));
                round.api().post("/api/v1/submissions", RecordJson.write(body));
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
            clock.pass(Duration.ofMinutes(5));
            assertThat(round.api()
                            .post("/api/v1/submissions", RecordJson.write(tangled))
                            .body())
                    .contains("\"AC\"");
            assertThat(round.select("#both-designs")).isEmpty();

            round.debrief();

            var debrief = round.select("body");
            assertThat(debrief.select("#both-designs svg.classes")).hasSize(2);
            assertThat(debrief.text()).contains("for the code alone");
            assertThat(debrief.select(".round-lines").text()).contains("new Object[]");
        }
    }
}
