package onsite.app.career.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Store;
import onsite.career.story.Story;
import onsite.coach.memory.Rating;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Candidates write stories, see which are missing, and practice telling them.
@Tag("slow")
@Timeout(120)
class StoriesTest {
    private static final Map<String, String> STALE_PRICES = Map.of(
            "title", "Stale prices",
            "situation", "Carts showed yesterday's prices.",
            "task", "I was on call.",
            "action", "We gave every price a version. We tested it in one store.",
            "result", "The calls stopped.",
            "answers", "ownership");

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

    @BeforeEach
    void removeStories() {
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            store.journal()
                    .entries(StoryEntries.KIND)
                    .current()
                    .forEach(saved -> store.journal().entries(StoryEntries.KIND).remove(saved.id(), Instant.now()));
        }
    }

    private static Document page(String path) throws Exception {
        return Jsoup.parse(api.get(path).body());
    }

    /// The address that saves a new story.
    private static String newStory() throws Exception {
        return page("/stories/new").expectFirst("#story-form").attr("action");
    }

    private static List<String> checkedTopics(Document form) {
        return form.select("[name=answers][checked]").eachAttr("value");
    }

    private String write(Map<String, String> fields) throws Exception {
        String address = newStory();
        HttpResponse<String> saved = api.form(address, fields);
        assertThat(saved.statusCode()).as(saved.body()).isEqualTo(303);
        return address.replace("/stories/", "");
    }

    private static Map<String, String> with(String field, String value) {
        var fields = new HashMap<>(STALE_PRICES);
        fields.put(field, value);
        return fields;
    }

    @Test
    void anEmptyPageShowsAnExampleAndWhatToWriteFirst() throws Exception {
        assertThat(api.get("/stories").body())
                .contains(
                        "Start here",
                        "/stories/new?question=",
                        "What a good story sounds like",
                        "Amazon’s principles",
                        "Think Big",
                        "What you need stories for");
        assertThat(page("/stories").select(".fix")).isEmpty();
    }

    @Test
    void aStoryShowsWhatToFixAndFillsItsGap() throws Exception {
        aimAtAmazon();
        String id = write(STALE_PRICES);

        Document page = page("/stories?open=" + id);
        assertThat(page.text())
                .contains("Stale prices", "24 topics without a story", "Can you add a number", "3 things to fix");
        assertThat(page.select("summary .much").eachText()).contains("1 unread, 15 gaps");
        assertThat(page.select(".asks:contains(We gave every price) mark").eachText())
                .containsExactly("We", "We");
    }

    private static String bank() throws Exception {
        return RecordedVersion.readable(api.get("/stories").body());
    }

    @Test
    void onlyAReaderMakesAStoryGoodAndOnlyUntilItChanges() throws Exception {
        aimAtAmazon();
        var readings = new PastedReadings(api);
        String id = write(STALE_PRICES);
        assertThat(bank())
                .contains("This story has no feedback yet.", "Ownership Stale prices Not read yet", "all of them")
                .doesNotContain("Good story");
        assertThat(readings.request("story/" + id))
                .contains("C1", "the candidate personally")
                .doesNotContain("Stale prices");

        readings.read("story/" + id, ScriptedReader.grading("strong yes").closing("Confirmed: C1 [2]"));
        api.form("/stories/" + id, with("title", "Old prices"));
        assertThat(bank())
                .contains("Ownership Old prices Good story", "1 good, 15 gaps", "Strong yes")
                .containsPattern("without a good story: Customer Obsession; (?!Ownership)");

        api.form("/stories/" + id, with("result", "The calls went on."));
        assertThat(bank()).contains("Not read yet").doesNotContain("Good story", "Strong yes");
        readings.read("story/" + id, ScriptedReader.grading("yes").closing("Confirmed: none"));
        assertThat(bank()).contains("Ownership Stale prices Doesn’t show this", "1 weak, 15 gaps");

        api.form("/stories/" + id, with("action", "I thought it was stupid, so I stopped helping."));
        readings.read("story/" + id, ScriptedReader.grading("strong no").closing("Confirmed: C1 [2]"));
        assertThat(bank()).contains("Ownership Stale prices No yes yet", "Strong no");

        api.form("/stories/" + id + "/remove", Map.of());
        assertThat(api.get("/read/story/" + id).statusCode()).isEqualTo(404);
    }

    @Test
    void aStoryWithoutTopicsCanGetAYesAndOneWithoutWordsCoversNothing() throws Exception {
        aimAtAmazon();
        String id = write(with("answers", ""));
        String blank = write(Map.of("title", "Later", "answers", "ownership"));
        var readings = new PastedReadings(api);

        assertThat(readings.request("story/" + id)).doesNotContain("C1");
        readings.read("story/" + id, ScriptedReader.grading("strong yes"));

        assertThat(bank()).contains("Strong yes", "25 topics without a story", "Ownership Later Write a story");
        assertThat(api.get("/read/story/" + blank).statusCode()).isEqualTo(404);
    }

    /// Stores a transcript of one sentence.
    private static void say(String subject, Instant began, String words) {
        var time = new TimeRange(0, 900);
        var speech = new SpeechTranscript(List.of(time), List.of(new Utterance(time, words)));
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new TranscriptStore(store.journal())
                    .put(
                            subject,
                            new Transcript(began, Transcript.State.DONE, List.of(time), speech, List.of(), List.of()),
                            began);
        }
    }

    @Test
    void aRehearsalIsReadThroughItsTranscript() throws Exception {
        Instant began = Instant.now();
        for (String subject : List.of("question:made-a-mistake", "story:" + write(STALE_PRICES))) {
            String key = "rehearsal/" + subject + ":" + began.toEpochMilli();
            say(subject, began, "Zanzibar broke my build twice.");
            assertThat(api.get("/transcripts/" + subject + "/summary").body()).contains("/read/" + key);

            new PastedReadings(api)
                    .read(key, ScriptedReader.grading("strong yes").saying("Zanzibar was a fine example."));
            Document transcript = page("/transcripts/" + subject);
            assertThat(transcript.text()).contains("Strong yes");
            assertThat(page("/read/" + key).select("#debrief-text").text()).contains("Zanzibar");

            api.form("/transcripts/" + subject + "/delete", Map.of());
            assertThat(api.get("/export.json").body()).doesNotContain("Zanzibar");
            assertThat(api.get("/read/" + key).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void aSpokenRoundKeepsItsVoteWhenItsTranscriptIsDeleted() throws Exception {
        String session = api.form("/mocks/single", Map.of("type", "behavioral"))
                .headers()
                .firstValue("Location")
                .orElseThrow()
                .replace(server.address(), "");
        String round = session.replaceFirst(".*/", "");
        say(round, Instant.now(), "Timbuktu was a stupid project.");
        api.form(session + "/end", Map.of());

        new PastedReadings(api)
                .read("round/" + round, ScriptedReader.grading("strong no").saying("You called Timbuktu stupid."));
        assertThat(api.get(session).body()).contains("Strong no", "Timbuktu");

        api.form("/transcripts/" + round + "/delete", Map.of());

        assertThat(api.get(session).body()).contains("Strong no").doesNotContain("Timbuktu");
        assertThat(api.get("/export.json").body()).doesNotContain("Timbuktu");
    }

    @Test
    void aGapLeadsToAFormThatKnowsTheQuestion() throws Exception {
        Document mistake = page("/stories/new?question=made-a-mistake");
        assertThat(mistake.text()).contains("Tell me about a time you made a mistake");
        assertThat(checkedTopics(mistake)).contains("made-a-mistake");

        Document tenfold = page("/stories/new?question=tenfold");
        assertThat(checkedTopics(tenfold)).contains("think-big");
        assertThat(tenfold.select("[name=answers]").eachAttr("value")).contains("tenfold");
    }

    @Test
    void aMistakeInTheFormLosesNothing() throws Exception {
        HttpResponse<String> refused = api.form(newStory(), with("title", " "));

        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("Give your story a name", "We gave every price a version.");
        assertThat(checkedTopics(Jsoup.parse(refused.body()))).contains("ownership");
        assertThat(api.get("/stories").body()).contains("What you need stories for");
    }

    @Test
    void savingTwiceKeepsOneStoryAndDeletingCanBeUndone() throws Exception {
        aimAtAmazon();
        String id = write(STALE_PRICES);
        api.form("/stories/" + id, with("title", "Old prices"));
        assertThat(api.get("/stories").body()).contains("Old prices").doesNotContain("Stale");

        HttpResponse<String> removed = api.form("/stories/" + id + "/remove", Map.of());
        String after = removed.headers().firstValue("Location").orElseThrow();
        assertThat(api.get(after.replace(server.address(), "")).body())
                .contains("You deleted “Old prices”.", "What you need stories for");
        assertThat(api.get("/story/" + id).statusCode()).isEqualTo(404);

        api.form("/stories/" + id + "/restore", Map.of());
        assertThat(api.get("/stories").body()).contains("Old prices", "24 topics without a story");
    }

    private void aimAtAmazon() throws Exception {
        String date =
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusWeeks(8).toString();
        api.form("/plan", Map.of("company", "amazon", "date", date, "hours", "2", "level", "senior"));
    }

    @Test
    void principlesOfACompanyThatWasntChosenComeLastAndArentMissed() throws Exception {
        write(STALE_PRICES);

        Document page = page("/stories");
        assertThat(page.select("#gaps").text()).isEqualTo("9 topics without a story");
        assertThat(page.select("#lacking").text()).contains("Common questions").doesNotContain("Amazon");
        assertThat(page.text()).containsSubsequence("Common questions 9 gaps", "Amazon’s principles 1 unread");
    }

    @Test
    void principlesAreThoseOfTheCandidatesCompany() throws Exception {
        String date =
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusWeeks(8).toString();
        api.form("/plan", Map.of("company", "google", "date", date, "hours", "2", "level", "senior"));

        assertThat(api.get("/stories").body())
                .contains("Google’s principles", "Growth and humility")
                .doesNotContain("Think Big");
        String id = write(STALE_PRICES);
        assertThat(page("/stories/" + id).select("[type=hidden][name=answers]").eachAttr("value"))
                .contains("ownership");

        api.form("/plan", Map.of("date", date, "hours", "2", "level", "senior"));
        assertThat(api.get("/stories").body()).contains("Amazon’s principles");
    }

    @Test
    void tellingAStoryIsPracticeLikeAnyOther() throws Exception {
        String id = write(STALE_PRICES);
        HttpResponse<String> page = api.get("/story/" + id);
        assertThat(page.body()).contains("Tell me about a time you put “Ownership” into practice.", "Record my voice");
        assertThat(page.headers().firstValue("Permissions-Policy"))
                .contains("camera=(), geolocation=(), microphone=(self)");
        assertThat(api.get("/stories").headers().firstValue("Permissions-Policy"))
                .contains("camera=(), geolocation=(), microphone=()");

        api.form("/story/" + id + "/done", Map.of("rating", "3", "minutes", "2", "times", "0"));

        assertThat(api.get("/story/" + id).body()).contains("Done once");
        assertThat(api.get("/questions").body()).contains("Your stories", "/story/" + id);
        assertThat(api.get("/search?q=yesterday").body()).contains("/story/" + id);
        String date =
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusWeeks(8).toString();
        api.form("/plan", Map.of("date", date, "hours", "2", "level", "senior"));
        assertThat(api.get("/plan").body()).contains("/story/" + id);
    }

    @Test
    void aRandomQuestionOpensWithAClockAndTheCandidatesStories() throws Exception {
        write(STALE_PRICES);

        String question =
                api.get("/stories/ask").headers().firstValue("Location").orElseThrow();

        Document page = page(question);
        assertThat(page.text()).contains("Tell me about", "Stale prices", "I was on call.");
        assertThat(page.select("#rehearsal").attr("data-seconds")).isEqualTo("120");
    }

    @Test
    void storiesThatFitAQuestionComeFirst() throws Exception {
        write(STALE_PRICES);
        write(Map.of("title", "Dropped table", "answers", "made-a-mistake"));

        assertThat(api.get("/questions/made-a-mistake").body())
                .containsSubsequence("Dropped table", "Fits this question", "Stale prices")
                .containsOnlyOnce("Fits this question");
        assertThat(api.get("/questions/lost-increments").body()).doesNotContain("Stale prices");
    }

    @Test
    void aStoryComesBackWhenItsTimeHasCome() throws Exception {
        String id = write(STALE_PRICES);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            Instant before = Instant.now().minus(Duration.ofDays(20));
            new PracticeEntryLog(store.journal())
                    .add(PracticeEntry.rated(ExerciseId.of("story:" + id), Rating.GOOD, Duration.ofMinutes(2), before));
        }
        write(with("title", "A newer story"));

        Document page = page("/stories");
        assertThat(page.select("#story[open] > summary h2").text()).isEqualTo("Stale prices");
        assertThat(page.text()).contains("Done once, due now");
    }

    @Test
    void aStoryChangedInAnotherTabIsNotReplacedUnseen() throws Exception {
        String id = write(STALE_PRICES);
        Map<String, String> old = with("seen", seen(id));
        api.form("/stories/" + id, with("result", "Calls fell by 90%."));

        old.put("task", "I owned the cache.");
        HttpResponse<String> refused = api.form("/stories/" + id, old);

        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("You changed this in another tab", "I owned the cache.");
        assertThat(api.get("/stories?open=" + id).body()).contains("Calls fell by 90%.");

        old.put("seen", seen(id));
        assertThat(api.form("/stories/" + id, old).statusCode()).isEqualTo(303);
        assertThat(api.get("/stories?open=" + id).body()).contains("I owned the cache.");
    }

    private static String seen(String id) throws Exception {
        return page("/stories/" + id).expectFirst("#story-form [name=seen]").val();
    }

    @Test
    void aMockRoundSaysWhichStoryFits() throws Exception {
        HttpResponse<String> began = api.form("/mocks/single", Map.of("type", "behavioral"));
        String session = began.headers().firstValue("Location").orElseThrow().replace(server.address(), "");
        assertThat(api.get(session).body()).doesNotContain("your stories");
        api.form(session + "/end", Map.of());
        assertThat(api.get(session).body()).contains("saved a story for this question yet.");

        var questions =
                TestContext.of(home, System.err).loadContent().interview().questions().questions().keySet().stream()
                        .map(Slug::text)
                        .collect(Collectors.toCollection(TreeSet::new));
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            store.journal()
                    .entries(StoryEntries.KIND)
                    .put("forall", new Story("For all", Map.of(), "", questions), Instant.now());
        }
        assertThat(api.get(session).body()).contains("Your stories for this question: “For all”.");
    }
}
