package onsite.app.interview.feedback;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.TestGroup;
import onsite.app.interview.debrief.PracticeRounds;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.modelclient.MockStream;
import onsite.app.platform.web.Role;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The debrief and the coach of the model in Setup, which gets nothing before the candidate agrees.
@Tag("slow")
@Timeout(180)
class ModelDebriefTest {

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private PracticeRounds rounds;
    private ChatServer model;

    @BeforeEach
    void start() throws Exception {
        model = new ChatServer();
        server = Server.start(TestContext.of(home, TestContent.ALL, System.err, clock), 0);
        rounds = new PracticeRounds(new ApiClient(server), clock);
    }

    @AfterEach
    void stop() {
        server.close();
        model.close();
    }

    /// Without a result of the check, the model doesn't interview, so every request is about a debrief.
    private void choose(ScriptedReader reader) throws Exception {
        model.choose(rounds.api(), "tiny");
        model.passCheck();
        answerWith(reader);
        model.requests().clear();
        model.checks().clear();
    }

    private void answerWith(ScriptedReader reader) {
        model.behave(request ->
                ChatServer.saying(request.text().contains("## The bar") ? reader.reply(request.text()) : "{}"));
    }

    private List<String> debriefRequests() {
        return model.requests().stream()
                .map(ChatServer.Request::text)
                .filter(text -> text.contains("## The bar"))
                .toList();
    }

    private RoundClient story(String words) throws Exception {
        clock.pass(Duration.ofMinutes(1));
        return rounds.withStory(words);
    }

    @Test
    void theFirstGradeTakesOneCheckAndOneRequestAndNothingGoesOutBeforeTheYes() throws Exception {
        choose(ScriptedReader.grading("yes"));
        RoundClient older = story("I kept this one to myself.");
        RoundClient round = story(PracticeRounds.STORY);
        assertThat(rounds.page(round.address()).select("#consent").text()).contains("earlier debriefs");
        assertThat(model.requests()).isEmpty();
        clock.pass(Duration.ofMinutes(1));

        assertThat(rounds.agree(round.address()).select("#outcome").text()).isEqualTo("Yes.");

        rounds.settled(older.address());
        assertThat(model.checks()).hasSize(1);
        assertThat(debriefRequests())
                .singleElement()
                .asString()
                .contains(PracticeRounds.STORY)
                .doesNotContain("to myself");
    }

    @Test
    void afterTheYesTheNextDebriefArrivesByItselfAndRemembersTheLastOne() throws Exception {
        choose(ScriptedReader.grading("no").saying("Nobody in it is you.").closing("Weaknesses: own-part"));
        rounds.agree(story(PracticeRounds.STORY).address());

        Document next = rounds.settled(story("We moved our jobs to a queue.").address());

        assertThat(next.select("#outcome").text()).isEqualTo("No.");
        assertThat(debriefRequests().getLast())
                .containsSubsequence("## Their earlier debriefs", "own-part", "Nobody in it is you.");

        rounds.submit(next.expectFirst("#automatic"), Map.of());
        assertThat(rounds.settled(story("We did it again.").address()).select("#consent"))
                .hasSize(1);
    }

    @Test
    void aYesForOneRoundSendsNoEarlierDebrief() throws Exception {
        choose(ScriptedReader.grading("no"));
        new PastedReadings(rounds.api())
                .read(
                        PracticeRounds.subject(story(PracticeRounds.STORY)),
                        ScriptedReader.grading("no").saying("Private."));
        RoundClient round = story("We moved our jobs to a queue.");

        rounds.submit(rounds.page(round.address()).expectFirst("form:has([name=always])"), Map.of());
        rounds.settled(round.address());
        model.behave(_ -> ChatServer.saying("Because."));
        rounds.tell(round.address(), "Why?");

        assertThat(debriefRequests()).hasSize(2).noneMatch(text -> text.contains("Private."));
    }

    @Test
    void aModelThatAlwaysSaysYesFailsTheCheckAndOnlyAdvises() throws Exception {
        choose(ScriptedReader.grading("strong yes").saying("Lovely."));
        model.failCheck();

        Document page = rounds.agree(story(PracticeRounds.STORY).address());

        assertThat(page.select("#outcome").text()).isEqualTo("Not graded yet.");
        assertThat(page.select("#uncounted").text()).contains("tiny hasn't passed");
        assertThat(page.select("#debrief-text").text()).isEqualTo("Lovely.");
    }

    @Test
    void theTextStreamsInWithoutItsGradeAndHalfAReplyCanBeTriedAgain() throws Exception {
        choose(ScriptedReader.grading("yes")
                .saying("You said \"nothing like this\" [2].\n\n" + "More advice follows.\n\n".repeat(20)));
        RoundClient round = story(PracticeRounds.STORY);
        MockStream.Hold hold = model.holdStreams();
        rounds.submit(rounds.page(round.address()).expectFirst("form:has([name=always])"), Map.of("always", "yes"));
        hold.awaitHalf();
        Document half;
        do {
            half = Jsoup.parse(rounds.api()
                    .form("/read/" + PracticeRounds.subject(round) + "/wait", Map.of())
                    .body());
        } while (!half.text().contains("More advice follows."));
        assertThat(half.text()).doesNotContain("Grade", "nothing like this");

        hold.breakOff();
        Document broken = rounds.settled(round.address());
        assertThat(broken.select("#outcome").text()).isEqualTo("Not graded yet.");
        assertThat(broken.select("#feedback-error").text()).endsWith("Nothing is lost.");
        assertThat(debriefRequests()).hasSize(1);

        model.neverStream();
        rounds.submit(broken.expectFirst("form[action$=/server]"), Map.of());
        assertThat(rounds.settled(round.address()).select("#outcome").text()).isEqualTo("Yes.");
    }

    @Test
    void aReplyWithoutAGradeCanBeTriedAgain() throws Exception {
        choose(ScriptedReader.grading("yes"));
        model.behave(_ -> ChatServer.saying("What a nice story."));
        RoundClient round = story(PracticeRounds.STORY);

        Document failed = rounds.agree(round.address());
        assertThat(failed.select("#feedback-error").text()).contains("Grade:");

        answerWith(ScriptedReader.grading("yes"));
        rounds.submit(failed.expectFirst("form[action$=/server]"), Map.of());
        assertThat(rounds.settled(round.address()).select("#outcome").text()).isEqualTo("Yes.");
    }

    @Test
    void aModelThatTakesTooLongLosesNothing() throws Exception {
        choose(ScriptedReader.grading("yes"));
        Files.writeString(home.resolve("language-model.properties"), "seconds=1\n", StandardOpenOption.APPEND);
        RoundClient round = story(PracticeRounds.STORY);
        model.hang();

        Document late = rounds.agree(round.address());
        assertThat(late.select("#feedback-error").text()).contains("took too long");

        answerWith(ScriptedReader.grading("yes"));
        rounds.submit(late.expectFirst("form[action$=/server]"), Map.of());
        assertThat(rounds.settled(round.address()).select("#outcome").text()).isEqualTo("Yes.");
    }

    @Test
    void theCoachRunsTheJudgeAndArguingChangesNoGrade() throws Exception {
        choose(ScriptedReader.grading("no"));
        RoundClient round = rounds.silentlySubmitting(PracticeRounds.WINDOW_BUG);
        rounds.agree(round.address());
        Queue<String> replies = new ConcurrentLinkedQueue<>(List.of(
                "```run try\ns = \"abba\"\n```",
                "```run judge\n" + PracticeRounds.WINDOW + "```",
                "Grade: strong yes\n\nYou win."));
        model.behave(_ -> ChatServer.saying(replies.remove()));

        Document page = rounds.tell(round.address(), "My code is <b>right</b>.");

        assertThat(page.select("#coach-lines > div").eachText())
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("You My code is <b>right</b>."),
                        line -> assertThat(line).contains("Onsite ran this", "your code gives 3. A right answer is 2."),
                        line -> assertThat(line).contains("max(left", "it passes every test."),
                        line -> assertThat(line).contains("Coach", "You win."));
        assertThat(page.select("#outcome").text()).isEqualTo("No.");
        assertThat(page.select("#facts").text()).contains("Submissions 1");
    }

    @Test
    void aMessageSurvivesACoachThatFails() throws Exception {
        choose(ScriptedReader.grading("no"));
        RoundClient round = story(PracticeRounds.STORY);
        rounds.agree(round.address());
        model.behave(_ -> new ChatServer.Response(400, "{}"));

        Document failed = rounds.tell(round.address(), "Why?");
        model.behave(_ -> ChatServer.saying("Because."));
        rounds.submit(failed.expectFirst("#coach-error"), Map.of());

        assertThat(rounds.settled(round.address()).select("#coach-lines > div").eachText())
                .containsExactly("You Why?", "Coach Because.");
    }

    @Test
    void aDebriefThatWasBeingWrittenDuringAnErasureIsLeftOut() throws Exception {
        choose(ScriptedReader.grading("yes").saying("It may repeat an earlier debrief.\n\n".repeat(5)));
        RoundClient earlier = story("We moved our jobs to a queue.");
        RoundClient round = story(PracticeRounds.STORY);
        MockStream.Hold hold = model.holdStreams();
        rounds.submit(rounds.page(round.address()).expectFirst("form:has([name=always])"), Map.of("always", "yes"));
        hold.awaitHalf();

        rounds.post(
                "/trash/erase?type=round&id=" + PracticeRounds.subject(earlier).replace("round/", ""), Map.of());
        hold.release();

        Document page = rounds.settled(round.address());
        assertThat(page.select("#feedback-error").text()).contains("you just erased");
        assertThat(page.select("#debrief-text")).isEmpty();
    }

    @Test
    void eachMemberOfAGroupAgreesForThemselves(@TempDir Path shared) throws Exception {
        Files.createDirectories(shared.resolve("group"));
        Files.writeString(
                shared.resolve("group/language-model.properties"), "address=" + model.address() + "\nmodel=tiny");
        try (TestGroup group = TestGroup.start(shared)) {
            model.passGroupCheck(group.signedIn("Grace", Role.ADMINISTRATOR));
            answerWith(ScriptedReader.grading("yes"));
            var ada = new PracticeRounds(group.signedIn("Ada"), clock);
            var otto = new PracticeRounds(group.signedIn("Otto"), clock);
            for (PracticeRounds member : List.of(ada, otto)) {
                String offered = Jsoup.parse(member.api()
                                .form("/language-model/offer", Map.of())
                                .body())
                        .select("[name=server]")
                        .val();
                member.api().form("/language-model/offer", Map.of("server", offered, "answer", "yes"));
            }

            ada.agree(ada.withStory("I moved our jobs to a queue.").address());
            RoundClient told = ada.withStory("Ada told this.");
            assertThat(ada.settled(told.address()).select("#outcome").text()).isEqualTo("Yes.");
            otto.settled(otto.withStory("Otto told this.").address());

            assertThat(debriefRequests()).hasSize(2).noneMatch(text -> text.contains("Otto told"));
            assertThat(otto.api().get("/read/" + PracticeRounds.subject(told)).statusCode())
                    .isEqualTo(404);
        }
    }
}
