package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.exercises.systemdesign.DesignEntries;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.platform.compat.RuleVersion;
import onsite.app.platform.modelclient.StoredRemark;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventCodec;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.SessionEventLog;
import onsite.app.platform.session.SessionEventLog.StoredEvent;
import onsite.app.platform.session.SessionEventLog.StoredSession;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Costs;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a conversation stores, and how one of an earlier version goes on.
@Tag("slow")
@Timeout(120)
class StoredConversationTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Slug TWO_SUM = new Slug("two-sum");

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static Journal journal;

    private final SessionId id = SessionId.next(new SecureRandom());
    private final String round = "/interview/session/" + id;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server);
        journal = server.store().journal();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void add(MockEvent event) {
        MockEventCodec.append(new MockEventLog(journal), id, event, Instant.now());
    }

    private static void post(String address, Map<String, String> fields) throws Exception {
        assertThat(api.form(address, fields).statusCode()).as(address).isEqualTo(303);
    }

    private int say(String text) throws Exception {
        post(round + "/ask", Map.of("item", "0", "text", text));
        return state().items().getFirst().latestSeq();
    }

    private void type(String source) throws Exception {
        api.put(round + "/code", JSON.writeValueAsString(Map.of("item", 0, "language", "python", "source", source)));
    }

    private RoundState state() {
        return RoundState.of(new MockEventLog(journal).of(id)).orElseThrow();
    }

    private static Document page(String address) throws Exception {
        return Jsoup.parse(api.get(address).body());
    }

    private static List<String> saved(String conversation) {
        return journal.results(RoundEntries.LINES).all(conversation).stream()
                .flatMap(entry -> entry.lines().stream())
                .map(line -> line.line().words())
                .toList();
    }

    @Test
    void aLineKeepsItsWordsOnceItsSaid() throws Exception {
        add(RoundPlan.single(TWO_SUM, 45).withCurrentRules());
        var opening = SaidLine.scripted(0, "opening", Reply.of(Move.OPEN, "These were the words back then."));
        journal.results(RoundEntries.LINES)
                .keep(state().conversation(0), new SavedLines(0, List.of(opening)), _ -> false, Instant.now());
        post(round + "/hint", Map.of("item", "0"));

        List<String> shown = page(round).select("#talk-log .prose").eachText();

        assertThat(shown).hasSize(3).startsWith("These were the words back then.");
        assertThat(saved(state().conversation(0))).isEqualTo(shown);
    }

    @Test
    void aTurnStoresTheCodeIfItChanged() throws Exception {
        add(RoundPlan.single(TWO_SUM, 45).withCurrentRules());
        int before = say("Hello.");
        type("seen = {}");
        int first = say("Give me a second.");
        int unchanged = say("Okay.");
        type("seen = set()");
        int second = say("Okay.");

        assertThat(Stream.of(before, first, unchanged, second).map(this::codeAt))
                .containsExactly("", "seen = {}", "seen = {}", "seen = set()");
        assertThat(JSON.readTree(api.get("/export.json").body()).get("entries").findValuesAsText("kind"))
                .filteredOn("code-snapshot"::equals)
                .hasSize(2);
    }

    private String codeAt(int turn) {
        return String.join(
                "",
                new CodeSnapshots(journal)
                        .at(state().conversation(0), turn)
                        .files()
                        .values());
    }

    @Test
    void aCorrectedIntroductionStillComesBeforeTheQuestion() throws Exception {
        add(RoundPlan.single(RoundType.BEHAVIORAL, ExerciseId.question(new Slug("led-a-project")), 20)
                .withCurrentRules());
        post(round + "/answer", Map.of("item", "0", "text", "I build payment cisterns."));
        page(round);
        post(round + "/answer", Map.of("item", "0", "text", "I build payment systems.", "correct", "1"));

        assertThat(page(round).select("#talk-log > div").eachAttr("id"))
                .containsExactly("introduction", "said-3", "reply-3", "opening");
        assertThat(state().items().getFirst().answers()).isEmpty();
    }

    @Test
    void anUnfinishedRoundKeepsItsLinesAndGoesOnUnderTodaysRules() throws Exception {
        add(RoundPlan.single(TWO_SUM, 45));
        add(new MockEvent.Approach(0, "I'd try every pair with two loops.", new Costs("n^2", "1"), Optional.empty()));
        var remark = new JournalEntryKind.Fields(Map.of("turn", "1", "model", "tiny", "text", "Which work repeats?"));
        journal.entries(StoredRemark.KIND).append(state().conversation(0), remark, Instant.now());

        say("Can I have a hint?");

        Document page = page(round);
        assertThat(page.select("#new-rules").text()).isEqualTo(RuleVersion.NOTICE);
        assertThat(page.select("#talk-log").text())
                .containsSubsequence(
                        "every pair", "Can you do better?", "(AI: tiny) Which work repeats?", "Can I have a hint?");
        assertThat(page.select("#hint-0")).isNotEmpty();

        post(round + "/end", Map.of());
        assertThat(state().plan().rules()).isEqualTo(RuleVersion.CURRENT);
    }

    @Test
    void aRoundThatEndedEarlierOrHasAFriendKeepsItsRules() {
        add(RoundPlan.single(TWO_SUM, 45).withFriend());
        assertThat(state().plan().rules()).isEqualTo(RuleVersion.BEFORE_READERS);

        SessionId earlier = SessionId.next(new SecureRandom());
        for (MockEvent event : List.of(
                RoundPlan.single(TWO_SUM, 45).withRubrics(),
                new MockEvent.Ended(OptionalInt.empty(), OptionalInt.empty()))) {
            MockEventCodec.append(new MockEventLog(journal), earlier, event, Instant.now());
        }
        assertThat(RoundState.of(new MockEventLog(journal).of(earlier))
                        .orElseThrow()
                        .plan()
                        .rules())
                .isEqualTo(RuleVersion.BEFORE_CONVERSATIONS);
    }

    @Test
    void notesOfAnUnfinishedRoundShowInItsNewConversation() throws Exception {
        add(RoundPlan.single(RoundType.DEBUGGING, ExerciseId.of("squash:bank-import"), 45)
                .withRubrics());
        add(new MockEvent.Notes(0, "The date filter looks wrong."));

        assertThat(page(round).select("#talk-log .me").text()).contains("The date filter looks wrong.");
    }

    @Test
    void anUnfinishedDesignKeepsItsLinesAndGoesOnUnderTodaysRules() throws Exception {
        SubmissionId session = SubmissionId.next(Instant.now(), new SecureRandom());
        List<StoredEvent> events = Stream.of(
                        Map.of("do", "begin", "design", "url-shortener", "level", "senior"),
                        Map.of("do", "say", "text", "Peak?", "maybe", "peak", "intent", "ask"),
                        Map.of("do", "go", "step", "estimate"))
                .map(fields -> new StoredEvent(fields, Instant.now()))
                .toList();
        new SessionEventLog(journal, DesignEntries.KIND).begin(new StoredSession(session, events));
        String room = "/design/url-shortener/" + session.text();

        post(room + "/say", Map.of("text", "3 million a day times 101 over 86,400 is about 3,500 a second."));

        Document page = page(room);
        assertThat(page.select("#new-rules").text()).isEqualTo(RuleVersion.NOTICE);
        assertThat(page.select("#talk-log").text()).containsSubsequence("Peak?", "Do you mean this?", "I have 3,500/s");
        assertThat(saved("design/" + session.text()))
                .contains("Do you mean this?")
                .doesNotHaveDuplicates();
    }
}
