package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.OldRows;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.rounds.KeptMeasurement;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;
import onsite.migrations.Migrations;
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

    private static Migrations migrations;
    private static Server server;
    private static ApiClient api;
    private static Journal journal;

    private final SessionId id = SessionId.next(new SecureRandom());
    private final String round = "/interview/session/" + id;

    @BeforeAll
    static void start() {
        CommandContext context = TestContext.of(home, System.err);
        migrations = context.migrations();
        server = Server.start(context, 0);
        api = new ApiClient(server);
        journal = server.store().journal();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void add(MockEvent event) {
        new MockEventLog(journal).append(id, event, Instant.now());
    }

    private OldRows addOld(String kind, String body) {
        return new OldRows(journal).addEvent(id.text(), kind, body, Instant.now());
    }

    /// @param flags more fields of the plan, each followed by a comma
    private OldRows beginOld(String type, String exercise, String flags) {
        String item = "{'type':'%s','exercise':'%s','minutes':45}".formatted(type, exercise);
        return addOld(
                "round",
                "{%s'number':1,'type':'%s','name':'A round','minutes':45,'items':[%s]}".formatted(flags, type, item));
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
        add(RoundPlan.single(TWO_SUM, 45));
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
        add(RoundPlan.single(TWO_SUM, 45));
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
        add(RoundPlan.single(RoundType.BEHAVIORAL, ExerciseId.question(new Slug("led-a-project")), 20));
        post(round + "/answer", Map.of("item", "0", "text", "I build payment cisterns."));
        page(round);
        post(round + "/answer", Map.of("item", "0", "text", "I build payment systems.", "correct", "1"));
        post(round + "/probe", Map.of("item", "0"));

        assertThat(page(round).select("#talk-log > div").eachAttr("id"))
                .containsExactly("introduction", "said-3", "opening");
        assertThat(state().items().getFirst().answers()).isEmpty();
    }

    @Test
    void anUnfinishedRoundKeepsItsLinesAndGoesOnUnderTodaysRules() throws Exception {
        beginOld("coding", "problem:two-sum", "");
        addOld("approach", "{'item':0,'text':'I would try every pair with two loops.','time':'n^2','space':'1'}")
                .addFields(
                        "remark",
                        "round/" + id + "/0",
                        Map.of("turn", "1", "model", "tiny", "text", "Which work repeats?"),
                        Instant.now())
                .convert(migrations);

        say("Can I have a hint?");
        post(round + "/hint", Map.of("item", "0"));

        Document page = page(round);

        assertThat(page.select("#talk-log").text())
                .containsSubsequence(
                        "every pair", "Can you do better?", "(AI: tiny) Which work repeats?", "Can I have a hint?");
        assertThat(page.select("#hint-0")).isNotEmpty();

        post(round + "/end", Map.of());
        assertThat(state().plan().reader()).isTrue();
    }

    @Test
    void anOldRoundWithAFriendGetsNoReader() {
        beginOld("coding", "problem:two-sum", "'shared':true,").convert(migrations);

        assertThat(state().plan())
                .extracting(RoundPlan::reader, RoundPlan::binding)
                .containsExactly(false, false);
    }

    @Test
    void aRoundThatEndedEarlierKeepsItsRules() {
        beginOld("coding", "problem:two-sum", "'rubrics':true,");
        addOld("ended", "{}").convert(migrations);

        assertThat(state().plan())
                .extracting(RoundPlan::reader, RoundPlan::binding)
                .containsExactly(true, false);
        assertThat(journal.results(KeptMeasurement.KIND).all(id.text())).hasSize(1);
    }

    @Test
    void notesOfAnUnfinishedRoundShowInItsNewConversation() throws Exception {
        beginOld("debugging", "squash:bank-import", "'rubrics':true,");
        addOld("notes", "{'item':0,'text':'The date filter looks wrong.'}").convert(migrations);

        assertThat(page(round).select("#talk-log .me").text()).contains("The date filter looks wrong.");
    }

    @Test
    void anUnfinishedDesignKeepsItsLinesAndGoesOnUnderTodaysRules() throws Exception {
        SubmissionId session = SubmissionId.next(Instant.now(), new SecureRandom());
        SessionId round = SessionId.next(new SecureRandom());
        var rows = new OldRows(journal);
        Stream.of(
                        Map.of("do", "begin", "design", "url-shortener", "level", "senior", "round", round.text()),
                        Map.of("do", "say", "text", "Peak?", "maybe", "peak", "intent", "ask"),
                        Map.of("do", "go", "step", "estimate"))
                .forEach(fields -> rows.addFields("design-interview", session.text(), fields, Instant.now()));
        rows.convert(migrations);
        String room = "/design/url-shortener/" + session.text();
        var log = new MockEventLog(journal);
        log.append(round, RoundPlan.single(RoundType.DESIGN, ExerciseId.of("design:url-shortener"), 45), Instant.now());
        log.append(round, new MockEvent.Opened(0, room), Instant.now());

        api.talk(room, "/ask", Map.of("text", "3 million a day times 101 over 86,400 is about 3,500 a second."));

        Document page = page(room);

        assertThat(page.select("#talk-log").text())
                .containsSubsequence("Peak?", "Do you mean this?", "about 3,500 a second");
        assertThat(saved("design/" + session.text()))
                .contains("Do you mean this?")
                .doesNotHaveDuplicates();
    }
}
