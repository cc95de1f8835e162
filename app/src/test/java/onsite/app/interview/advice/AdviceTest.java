package onsite.app.interview.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.reading.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a debrief says without a language model in Setup.
@Tag("slow")
@Timeout(180)
class AdviceTest {
    @TempDir
    private static Path home;

    private static final MovedClock CLOCK = new MovedClock();

    private static Server server;
    private static ApiClient api;
    private static PracticeRounds rounds;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, TestContent.ALL, System.err, CLOCK), 0);
        api = new ApiClient(server);
        rounds = new PracticeRounds(api, CLOCK);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aBugThatTheInterviewerFoundIsTheThingToWorkOn() throws Exception {
        Document debrief = rounds.page(rounds.withMissedBug().address());

        assertThat(debrief.select("#score").text()).isEqualTo("19 of 20: Yes, for the code alone");
        assertThat(debrief.select("#weakest").text())
                .containsSubsequence(
                        "The interviewer found a failing case before you did",
                        "At 6:",
                        "I'm done.",
                        "Walk me through your code",
                        "Why it matters",
                        "Next time",
                        "Try that moment again");
        assertThat(debrief.select("#weakest .removed").text()).contains("left = last[ch] + 1");
        assertThat(debrief.select("#weakest .added").text()).contains("max(left, last[ch] + 1)");
        assertThat(debrief.select("#help").text())
                .contains("A case that your code failed")
                .doesNotContain("free");
        assertThat(debrief.select("#next-step").text())
                .contains("Lesson: The steps of a coding round", "find your own bugs");
    }

    @Test
    void eachFollowUpAnswerStandsBesideAStrongOne() throws Exception {
        Document debrief = rounds.page(rounds.withMissedBug().address());

        assertThat(debrief.select(".follow-ups .compared").eachText())
                .hasSize(2)
                .first()
                .asString()
                .containsSubsequence("You said", "keyed by code point", "A strong answer");
        assertThat(debrief.select("[data-habit=answering]").text())
                .contains("You passed on a follow-up question", "I don't know.");
    }

    @Test
    void aHabitThatRecursShowsOnProgress() throws Exception {
        rounds.withMissedBug();
        rounds.withMissedBug();

        assertThat(rounds.page("/progress").select(".habits li").eachText())
                .anyMatch(row -> row.startsWith("Find your own bugs In "));
    }

    @Test
    void onceTheAdviceIsOpenAReaderAsksNothingMore() throws Exception {
        RoundClient round = rounds.withMissedBug();

        new PastedReadings(api).read(PracticeRounds.subject(round), ScriptedReader.missing("matches"));

        assertThat(round.select("#score").text()).isEqualTo("No");
        assertThat(round.select("#weakest").text()).contains("If you change your plan while you code, say so.");
    }

    @Test
    void aFriendWhoReadsAfterTheAdviceBringsNoNewFollowUps() throws Exception {
        RoundClient round = rounds.withStory(PracticeRounds.STORY);
        new PastedReadings(api).read(PracticeRounds.subject(round), ScriptedReader.CONVINCED);
        assertThat(round.select("#verdict").text()).isEqualTo("Yes.");

        Element form = rounds.page("/read/" + PracticeRounds.subject(round) + "/friend")
                .expectFirst("main form");
        Map<String, String> noes = new HashMap<>();
        form.select("input[value=no]").forEach(each -> noes.put(each.attr("name"), "no"));
        rounds.submit(form, noes);

        assertThat(round.select("#verdict").text()).isEqualTo("No.");
    }

    @Test
    void anUnconfirmedApproachIsNotCalledUnexplained() throws Exception {
        var round = new RoundClient(api, rounds.post("/interview/longest-unique-substring", Map.of()));
        round.say("I'd keep a left and a right pointer and a dict of where I last saw each character.");
        round.send("submit", PracticeRounds.WINDOW);

        assertThat(round.debrief())
                .contains("You didn't confirm your approach.")
                .doesNotContain("You didn't explain it", "before you'd given a plan");
    }

    @Test
    void aStoryGetsHelpWithoutAModelButOnlyAfterTheFollowUps() throws Exception {
        assertThat(rounds.page("/mocks/ready?type=behavioral").select("#limits").text())
                .contains("For a grade, you need");
        RoundClient round = rounds.withStory(PracticeRounds.STORY);

        assertThat(round.select("#guess, .work-on, .example-story, #own-grades"))
                .isEmpty();
        assertThat(round.select("#undo-end")).hasSize(1);
        assertThat(api.get(round.address() + "/stories/0").statusCode()).isEqualTo(409);
        assertThat(api.get(round.address() + "/advice").statusCode()).isEqualTo(409);

        Document debrief = rounds.skipFollowUps(round);
        assertThat(debrief.select("[data-habit=own-part] mark").eachText())
                .containsExactly("We rewrote the", "We tested it");
        assertThat(debrief.select(".compared").text())
                .containsSubsequence("our prices went stale", "A strong story, invented");
        assertThat(debrief.select(".example-story mark")).hasSizeGreaterThan(3);
        assertThat(debrief.select("#undo-end")).isEmpty();
    }

    @Test
    void marksShowWhatIsMissingAndWhatCameLateAndEarnNoGrade() throws Exception {
        RoundClient round = rounds.withStory(PracticeRounds.STORY);
        rounds.skipFollowUps(round);
        String review = round.address() + "/stories/0";
        Map<String, String> marks = Map.of("event", "0", "own", "1", "stakes", "3");

        for (Element form = rounds.page(review).selectFirst("form:has(#criterion)");
                form != null;
                form = rounds.page(review).selectFirst("form:has(#criterion)")) {
            rounds.submit(
                    form,
                    Map.of(
                            "passage",
                            marks.getOrDefault(form.select("[name=criterion]").val(), "none")));
        }

        Document marked = rounds.page(review);
        assertThat(marked.select("h1").text()).isEqualTo("7 parts are missing, and 1 part came only when asked.");
        assertThat(marked.select("#parts").text())
                .contains("Your part 0:02 We rewrote the importer.", "Result Missing", "Stakes 0:03, only when asked");
        assertThat(marked.select("section:has(#unmarked)").text()).contains("We tested it for a week.");
        assertThat(round.select("#score").text()).isEqualTo("Not graded yet");
        assertThat(round.select(".work-on > li")).hasSize(3);
    }

    @Test
    void oneClickSavesAStoryOnceAndItsTextStaysText() throws Exception {
        RoundClient round = rounds.withStory("I wrote <b>the importer</b> in `Go`.");

        String saved = rounds.post(round.address() + "/stories/0/save", Map.of());

        assertThat(rounds.post(round.address() + "/stories/0/save", Map.of())).isEqualTo(saved);
        assertThat(rounds.page(saved).select("textarea[name=action]").text())
                .isEqualTo("I wrote <b>the importer</b> in `Go`. Customers would have paid too much.");
        assertThat(rounds.skipFollowUps(round).select("#weakest blockquote").text())
                .contains("<b>the importer</b> in `Go`");
    }

    @Test
    void eightThemesHaveAnInventedStoryToldTwice() throws Exception {
        List<String> examples =
                rounds.page("/stories").select("a[href^=/stories/examples/]").eachAttr("href");

        assertThat(examples).hasSize(8);
        for (String each : examples) {
            Document page = rounds.page(each);
            assertThat(page.select("main").text())
                    .containsSubsequence("We invented this story", "Told weakly", "Told well");
            assertThat(page.select(".example-story").getLast().select("mark"))
                    .hasSameSizeAs(page.select(".differences li"));
        }
    }

    @Test
    void aDesignShowsTheApiThatWasSaidAndTheLessonForItsWeakness() throws Exception {
        String room = rounds.post("/design/url-shortener", Map.of());
        rounds.post(
                room + "/say",
                Map.of(
                        "text",
                        "My API: POST /links takes the long URL and returns a code, and GET /code redirects with a 302."));
        rounds.post(
                room + "/draw",
                Map.of(
                        "text",
                        "components:\n  web: {kind: service, machines: 900, calls: [{to: links, label: lookup}]}\n  links: {kind: database, machines: 900}\n"));
        CLOCK.pass(Duration.ofMinutes(20));
        rounds.post(room + "/end", Map.of());
        rounds.post(room + "/guess", Map.of("guess", "no"));
        assertThat(rounds.page(room).select(".work-on, #words, a:contains(Try again)"))
                .isEmpty();
        String waive = rounds.page(room).select("#withheld").attr("action");
        rounds.post(waive, Map.of());
        new PastedReadings(api).read(waive.replaceAll("^/read/|/waive$", ""), ScriptedReader.CONVINCED);

        Document debrief = rounds.page(room);

        assertThat(debrief.select("#words .compared").getFirst().text())
                .contains("POST /links takes the long URL")
                .doesNotContain("lookup");
        assertThat(debrief.select("#weakest").attr("data-habit")).isEqualTo("sizing");
        assertThat(debrief.select("#next-step").text()).contains("Fix my design");
        assertThat(debrief.select("#weakest a").text()).isEqualTo("Lesson: Estimates and capacity");
    }
}
