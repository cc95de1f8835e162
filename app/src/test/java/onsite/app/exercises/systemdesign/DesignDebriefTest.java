package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.interview.debrief.PracticeRounds;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.modelclient.ChatServer;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the simulator adds to a design's debrief: a ceiling, and a tool for the coach.
@Tag("slow")
@Timeout(180)
class DesignDebriefTest {
    /// It leaves the size of `links` open.
    private static final String OPEN = """
            components:
              web: {kind: service, machines: 100, calls: [links]}
              links: {kind: database}
            """;

    private static final String SMALL = OPEN.replace("{kind: database}", "{kind: database, machines: 1}");
    private static final String LARGE = OPEN.replace("{kind: database}", "{kind: database, machines: 200}");

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private PracticeRounds pages;
    private ChatServer model;
    private String room = "";

    @BeforeEach
    void start() throws Exception {
        server = Server.start(TestContext.of(home, System.err, clock), 0);
        pages = new PracticeRounds(new ApiClient(server), clock);
        model = new ChatServer();
        do { // each interview draws its own numbers
            room = pages.post("/design/url-shortener", Map.of("level", "staff"));
        } while (newLinksPerDay() < 24_000_000);
    }

    private double newLinksPerDay() throws Exception {
        String page =
                pages.page(pages.post(room + "/go", Map.of("step", "estimate"))).text();
        String amount = Patterns.find("([\\d.]+) million new links a day", page);
        return Double.parseDouble(amount) * 1_000_000;
    }

    @AfterEach
    void stop() {
        server.close();
        model.close();
    }

    /// Returns the interviewer's summary of the drawing.
    private Document present(String drawing) throws Exception {
        pages.post(room + "/draw", Map.of("text", drawing));
        pages.api().talk(room, "/ask", Map.of("text", "Each click reads its link from the database."));
        return pages.page(pages.post(room + "/go", Map.of("step", "deep-dive", "review", "yes")));
    }

    private void confirm() throws Exception {
        pages.post(room + "/confirm", Map.of("review", "yes"));
    }

    private void settleOneMachine(Document summary) throws Exception {
        assertThat(summary.select("#review").text()).contains("How many machines");
        pages.post(
                room + "/settle",
                Map.of("id", summary.select("#review [name=id]").val(), "value", "1"));
    }

    /// Ends the interview, and returns its debrief once a chat has said yes.
    private Document finish() throws Exception {
        pages.post(room + "/end", Map.of());
        String friend = pages.page(room).expectFirst("a[href$=/friend]").attr("href");
        new PastedReadings(pages.api()).read(friend.replaceAll("^/read/|/friend$", ""), ScriptedReader.grading("yes"));
        return pages.page(room);
    }

    /// Has the coach run the tool, and returns what the candidate sees of that.
    private String simulate(String input) throws Exception {
        Queue<String> replies = new ConcurrentLinkedQueue<>(List.of("```run simulate\n" + input + "\n```", "There."));
        model.choose(pages.api(), "tiny");
        model.behave(_ -> ChatServer.saying(replies.remove()));
        List<String> lines =
                pages.tell(room, "Show me.").select("#coach-lines > div").eachText();
        assertThat(lines.getLast()).isEqualTo("Coach There.");
        return lines.get(lines.size() - 2).replace("Onsite ran this ", "");
    }

    @Test
    void aDesignThatFailsOnConfirmedFactsIsCapped() throws Exception {
        settleOneMachine(present(OPEN));
        confirm();

        Document debrief = finish();

        assertThat(debrief.select("#facts").text()).contains("Peak load Overloaded");
        assertThat(debrief.select("#outcome").text()).isEqualTo("No.");
        assertThat(debrief.select("#capped").text()).contains("Your design couldn't handle the peak load.");
        assertThat(debrief.select("#next-step").text()).contains("Fix my design");
    }

    @Test
    void aDesignThatOnlyFailsOnAnAssumedSizeCanGetAYes() throws Exception {
        present(OPEN);
        confirm();
        // The interviewer takes this for the size of the database, and the candidate never confirms that.
        var api = new ApiClient(server);
        model.connect(api, "");
        var replies = new ArrayDeque<>(List.of(ModelLedDesignTest.calling("simulate", """
            {'run': 'peak', 'settings': [{'name': 'machines', 'to': 'links', 'value': 1, 'quote': 'lives on 1 machine of the database'}]}""")));
        model.behave(_ -> replies.isEmpty() ? ChatServer.saying("Look at the database.") : replies.remove());
        api.talk(room, "/ask", Map.of("text", "Each link lives on 1 machine of the database."));
        ModelLedDesignTest.awaitTurn(api, room);
        api.form("/setup/language-model/off", Map.of());
        assertThat(pages.page(room).select("#understanding").text()).contains("Links runs on 1 machine.");

        Document debrief = finish();

        assertThat(debrief.select("#facts").text())
                .contains("Peak load (assumed) Overloaded", "unconfirmed notes: “Links runs on 1 machine.”");
        assertThat(debrief.select("#outcome").text()).isEqualTo("Yes.");
        assertThat(debrief.select("#capped")).isEmpty();
    }

    @Test
    void theCoachSimulatesTheFinalDesignAtThePeakAndUnderAFault() throws Exception {
        present(SMALL);
        confirm();
        String facts = finish().select("#facts").text();

        assertThat(simulate("peak"))
                .startsWith("Your final design, at the peak: ")
                .contains("The busiest part is Links")
                .doesNotContain("and none fail");
        assertThat(model.requests().getFirst().text())
                .contains("**simulate**", "`hot-link`")
                .doesNotContain("`growth`", "`collisions`");
        assertThat(simulate("lost-region"))
                .startsWith("Your final design, under “We lose a region")
                .contains("It didn't hold.");
        assertThat(pages.page(room).select("#facts").text()).isEqualTo(facts);
    }

    @Test
    void aChangedDrawingGetsItsOwnResultAndChangesNoGrade() throws Exception {
        settleOneMachine(present(OPEN));
        confirm();
        String facts = finish().select("#facts").text();

        assertThat(simulate("peak\n" + LARGE))
                .contains("database, machines: 200", "This drawing, at the peak: ", "and none fail");
        assertThat(simulate("lost-region\n" + LARGE)).contains("This drawing, under", "It held.");
        assertThat(pages.page(room).select("#outcome").text()).isEqualTo("No.");
        assertThat(pages.page(room).select("#facts").text()).isEqualTo(facts);
    }

    @Test
    void aChangedDrawingKeepsWhatTheCandidateSettled() throws Exception {
        settleOneMachine(present(OPEN));
        confirm();
        finish();

        String result = simulate("peak").replace("Your final design", "This drawing");

        assertThat(simulate("peak\n" + OPEN)).endsWith(result);
    }

    @Test
    void aDrawingThatStoresNothingNeverHolds() throws Exception {
        present(SMALL);
        finish();

        for (String run : List.of("peak", "lost-region")) {
            assertThat(simulate(run + "\ncomponents: {web: {kind: service, machines: 200}}"))
                    .contains("This drawing misses a requirement: A click finds its link.")
                    .doesNotContain("It held", "and none fail");
        }
    }

    @Test
    void badInputGetsASentence() throws Exception {
        present(SMALL);
        finish();

        for (String name : List.of("", "earthquake", "growth", "collisions")) {
            assertThat(simulate(name)).isEqualTo("This interview has no such fault.");
        }
        assertThat(simulate("peak\n" + SMALL.replace("[links]", "[linsk]")))
                .startsWith("That drawing can't run: ")
                .contains("linsk");
        assertThat(simulate("peak\n]: [")).startsWith("That drawing can't run");
    }
}
