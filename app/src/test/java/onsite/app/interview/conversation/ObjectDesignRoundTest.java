package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RoundSample;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.exercises.objectdesign.StagedSolution;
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

    @Test
    @Tag("long")
    void aClassForEachIdeaIsAYes(@TempDir Path home) throws Exception {
        assertThat(debriefOf(StagedSolution.CLASS_FOR_EACH_IDEA, home))
                .contains("counts as a yes", "Existing logic changed 0 statements", "No findings")
                .doesNotContain("ParkingLot does everything", "The ceiling is");
    }

    @Test
    @Tag("long")
    void oneClassThatDoesEverythingCannotBeAYes(@TempDir Path home) throws Exception {
        assertThat(debriefOf(StagedSolution.ONE_TIDY_CLASS, home))
                .contains("The ceiling is **no**. One class does everything in your final code")
                .contains("ParkingLot does everything", "Existing logic changed 6 statements")
                .doesNotContain("counts as a yes");
    }

    /// Plays a whole round, and returns the debrief's text and the request for a reader.
    private static String debriefOf(StagedSolution solution, Path home) throws Exception {
        var clock = new MovedClock();
        var context = TestContext.of(home, System.err, clock);
        try (Server server = Server.start(context, 0)) {
            ExerciseId design = ExerciseId.of("object:parking-lot");
            var round = RoundClient.begin(server, RoundType.OBJECT_DESIGN, design, clock.instant());
            round.say("The lot hands out tickets, and takes them back.");
            for (int stage = 1; stage <= 4; stage++) {
                clock.pass(Duration.ofMinutes(5));
                String id = new ExerciseStage(design, stage).idAmong(4).shortText();
                var body = Map.of("problem", id, "language", "java", "files", solution.at(stage));
                var response = round.api().post("/api/v1/submissions", RecordJson.write(body));
                assertThat(response.body()).contains("\"AC\"");
                round.api()
                        .get("/api/v1/submissions/"
                                + ApiClient.json(response).get("id").textValue() + "/events");
            }
            return round.request() + round.debrief();
        }
    }
}
