package onsite.app.exercises.objectdesign;

import static onsite.app.ApiClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.command.CommandContext;
import onsite.coach.memory.StudyDay;
import onsite.exercise.Slug;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.ObjectDesignCatalog;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Somebody works on the parking lot, from the first requirement to the last.
@Tag("slow")
@Timeout(300)
class ObjectDesignTest {
    private static final String PAGE = "/object/parking-lot";
    private static final ObjectDesign LOT = Objects.requireNonNull(
            ObjectDesignCatalog.read(TestContent.FEW).designs().get(new Slug("parking-lot")));

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static DesignStage stage(int number) {
        return LOT.stages().get(number - 1);
    }

    /// @return the page of the submission
    private static String submit(String id, Map<String, String> files, String verdict) throws Exception {
        String body = new ObjectMapper().writeValueAsString(Map.of("problem", id, "language", "java", "files", files));
        JsonNode judged = json(api.post("/api/v1/submissions", body));
        assertThat(judged.at("/verdict").textValue()).as("%s", judged).isEqualTo(verdict);
        return api.get(PAGE + "/submissions/" + judged.get("id").textValue()).body();
    }

    @Test
    void itIsListedAndFound() throws Exception {
        assertThat(api.get("/practice").body()).contains("Object-oriented design", "/practice/object");
        assertThat(api.get("/practice/object").body()).contains(PAGE);
        assertThat(api.get("/search?q=parking+garage").body()).contains(PAGE);
    }

    @Test
    void answersAndHintsComeOneAtATime() throws Exception {
        String chat = "/object/chat";
        assertThat(api.get(chat).body())
                .contains("/clarifications/0?stage=1", "Show hint 1")
                .doesNotContain("Keep everything in memory");
        api.form(chat + "/clarifications/0?stage=1", Map.of());
        api.form(chat + "/hints/0?stage=1", Map.of());

        assertThat(api.get(chat).body())
                .contains("Keep everything in memory", "/clarifications/1?stage=1", "1 of 3 shown")
                .doesNotContain("Think of letters", "/clarifications/0?");
        assertThat(api.form(chat + "/hints/2?stage=1", Map.of()).statusCode()).isEqualTo(404);
    }

    @Test
    void hintsAreWordedForTheLanguageInTheEditor() throws Exception {
        api.form(PAGE + "/hints/0?stage=1", Map.of());
        api.form(PAGE + "/hints/1?stage=1", Map.of());

        String go = api.get(PAGE + "?stage=1&language=go").body();
        assertThat(go)
                .contains("Which type should know")
                .doesNotContain("Which class should know", "an enum instead of subclasses");
        assertThat(Jsoup.parse(go).select("form").eachAttr("action")).contains(PAGE + "/hints/2?stage=1&language=go");
        assertThat(api.get(PAGE + "?stage=1&language=java").body()).contains("Which class should know");
    }

    @Test
    void aFailureIsToldAsAStory() throws Exception {
        DesignStage.Wrong wrong = stage(1).wrong().getFirst();

        assertThat(submit("object:parking-lot-stage-1", wrong.files(), "WA"))
                .contains("After car A parks, van B is refused.", "14 of 16", "Expected", "Yours");
        var broken = new TreeMap<>(stage(1).reference());
        broken.put("Spots.java", "class Spots { nonsense }");
        assertThat(submit("object:parking-lot-stage-1", broken, "CE")).contains("Spots.java, line 1");
        var clashing = new TreeMap<>(stage(1).reference());
        clashing.put("Size.java", "class Size {}");
        assertThat(submit("object:parking-lot-stage-1", clashing, "CE"))
                .contains("Size.java differs from the interviewer's file of that name");
    }

    @Test
    void codeThatDoesNotFitStillGetsItsDiagramAndItsReview() throws Exception {
        var files = Map.of("Lot.java", "class Lot {\n    public double price;\n}");

        var page = Jsoup.parse(submit("object:parking-lot-stage-1", files, "CE"));

        assertThat(page.select("#evidence .notes pre").text()).contains("2 | public double price;");
        assertThat(page.select("#evidence svg.classes text").eachText()).containsExactly("Lot");
    }

    @Test
    void aPlanHasObjectDesignsAndThoseInJavaOnlyAreMarked() throws Exception {
        var target = Map.of(
                "company",
                "microsoft",
                "level",
                "senior",
                "date",
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusDays(30).toString(),
                "hours",
                "3");
        assertThat(api.form("/plan", target).statusCode()).isLessThan(400);
        // Only some of Microsoft's roles have this round, so the candidate adds it.
        String interview = Jsoup.parse(api.get("/today").body())
                .expectFirst("#next-interview")
                .attr("href");
        api.form(
                interview + "/rounds",
                Map.of("phase", "onsite", "type-onsite-1", "object-design", "minutes-onsite-1", "60"));

        assertThat(api.get("/plan").body()).contains("/object/").doesNotContain("/questions/chess");
        assertThat(api.get("/practice/object").body()).contains("Design interviews (Java only)");
        assertThat(api.get("/object/chess").body()).contains("only available in Java");
        assertThat(api.get(PAGE).body()).doesNotContain("only available in Java");
    }

    @Test
    void aParkingLotGrowsFromTheFirstRequirementToTheLast(@TempDir Path other) throws Exception {
        itBeginsWithTheFirstRequirement();
        aPassedStageChangesTheRequirement();
        whatPassedBeforeAndFailsNowIsNamed();
        theDesignIsReviewedBelowTheVerdict();
        theLastStageFinishesTheExercise();
        anExportTakesItAlong(other);
    }

    private void itBeginsWithTheFirstRequirement() throws Exception {
        assertThat(api.get(PAGE + "?stage=3").body())
                .contains("Design a parking garage", "class ParkingLot implements Garage")
                .doesNotContain("charge by the hour");
    }

    private void aPassedStageChangesTheRequirement() throws Exception {
        var run = Map.of("problem", "object:parking-lot-stage-1", "language", "java", "files", stage(1).reference());
        JsonNode samples = json(api.post("/api/v1/runs", new ObjectMapper().writeValueAsString(run)));
        assertThat(api.get(PAGE + "/submissions/" + samples.get("id").textValue())
                        .body())
                .contains("Samples passed")
                .doesNotContain("Stage 1 passed", "Start stage 2");

        assertThat(submit("object:parking-lot-stage-1", stage(1).reference(), "AC"))
                .contains("Stage 1 passed", "charge by the hour", "Start stage 2");

        assertThat(api.get(PAGE).body()).contains("charge by the hour", "class Spots");
        assertThat(api.get("/submissions").body()).contains("Parking lot, stage 1");
        assertThat(submit("object:parking-lot-stage-2", stage(2).tangled(), "AC"))
                .contains("Stage 2 passed", "A good design", "Changes in ParkingLot.java")
                .contains("of your existing logic", "New classes and methods don");
        assertThat(api.get("/submissions").body()).contains("Parking lot, stage 2");
    }

    private void whatPassedBeforeAndFailsNowIsNamed() throws Exception {
        var files = new TreeMap<>(stage(3).reference());
        files.putAll(Map.of("Spots.java", stage(1).wrong().getFirst().files().get("Spots.java")));

        assertThat(submit("object:parking-lot-stage-3", files, "WA"))
                .contains("Passed in stage 2, fails now", "A car leaves the large spot to the van");
    }

    private void theDesignIsReviewedBelowTheVerdict() throws Exception {
        String page = submit("object:parking-lot-stage-3", stage(3).tangled(), "AC");

        assertThat(page.substring(page.indexOf("Stage 3 passed")))
                .contains("Design review", "Open–closed principle", "A new Size changes");
        assertThat(Jsoup.parse(page).select("#evidence [data-file=ParkingLot.java][data-line=13]"))
                .isNotEmpty();
        assertThat(submit("object:parking-lot-stage-3", stage(3).reference(), "AC"))
                .doesNotContain("Design review");
    }

    private void theLastStageFinishesTheExercise() throws Exception {
        assertThat(api.get(PAGE).body()).doesNotContain("What a strong candidate says", "both-designs");
        assertThat(submit("object:parking-lot", stage(4).reference(), "AC"))
                .contains("All 4 stages passed", "Up next", "Compare solutions", "see this problem again");

        assertThat(api.get(PAGE + "?stage=1").body())
                .contains("What a strong candidate says", "A good design at stage 1");
        assertThat(Jsoup.parse(api.get(PAGE + "?stage=4").body()).select("#both-designs svg.classes"))
                .hasSize(2);
        assertThat(api.get("/practice/object").body()).contains("Done once");
        for (String id : List.of("object:parking-lot-stage-4", "object:parking-lot-stage-9")) {
            assertThat(api.post("/api/v1/submissions", ApiClient.body(id, "java", "class A {}"))
                            .statusCode())
                    .isEqualTo(404);
        }
    }

    private void anExportTakesItAlong(Path other) throws Exception {
        Path file = other.resolve("onsite.json");

        assertThat(run(home, "export", file.toString()).err()).startsWith("Wrote");
        assertThat(run(other, "import", file.toString()).toString()).contains("Added");

        CommandContext context = TestContext.of(other, System.err);
        try (Server copy = Server.start(context, 0)) {
            var there = new ApiClient(copy.address());
            assertThat(there.get("/practice/object").body()).contains("Done once");
            assertThat(there.get(PAGE).body()).contains("What a strong candidate says");
        }
    }

    private static Ran run(Path folder, String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", folder.toString()),
                folder,
                TestContent.FEW,
                Clock.systemUTC(),
                port -> port,
                words);
    }
}
