package onsite.app.interview.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.TestGroup;
import onsite.app.interview.reading.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.Role;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Feedback from the model in Setup arrives by itself, but only for somebody who has agreed to that.
@Tag("slow")
@Timeout(180)
class AutomaticFeedbackTest {
    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private ChatServer model;

    @BeforeEach
    void start() throws Exception {
        model = new ChatServer();
    }

    @AfterEach
    void stop() {
        model.close();
    }

    /// Misses the result until the candidate has given one.
    private static ChatServer.Response answer(ChatServer.Request request) {
        String text = request.text();
        if (!text.contains("## The findings")) {
            var reader = new ScriptedReader((question, words) ->
                    !ScriptedReader.isFlag(question) && (!question.equals("result") || words.contains("June")));
            return ChatServer.saying(reader.reply(text));
        }
        String id = text.replaceFirst("(?s)^.*with the id (\\w+)\\..*", "$1");
        String line = text.replaceFirst("(?s)^.*?\\{\"line\":(\\d+),[^\\n]*\"candidate\":\"Last May.*", "$1");
        return ChatServer.saying("""
                {"id": "%s", "points": [{"habit": "own-part", "line": %s, "quote": "We rewrote the importer",
                  "title": "Claim your part", "what": "Nobody in it is you.", "better": "Say [what you wrote]."}],
                 "stories": [{"question": 1, "pieces": [{"quote": "We rewrote the importer"}, {"ask": "Why did it matter?"}]}]}
                """.formatted(id, line));
    }

    /// Waits as the page does.
    private static Document settled(PracticeRounds rounds, RoundClient round) throws Exception {
        Document page = rounds.page(round.address());
        while (page.selectFirst("#working") != null) {
            page = rounds.page(rounds.submit(page.expectFirst("#working"), Map.of()));
        }
        return page;
    }

    private static void agree(PracticeRounds rounds, RoundClient round) throws Exception {
        Document page = rounds.page("/read/" + PracticeRounds.subject(round));
        rounds.submit(page.expectFirst("form:has([name=always])"), Map.of("always", "yes"));
        settled(rounds, round);
    }

    private void connect(PracticeRounds rounds) throws Exception {
        model.choose(rounds.api(), "tiny");
        model.behave(AutomaticFeedbackTest::answer);
        model.requests().clear();
    }

    private Server server() {
        return Server.start(TestContext.of(home, System.err, clock), 0);
    }

    @Test
    void afterOneAgreementItArrivesAndAgainAfterTheFollowUps() throws Exception {
        try (Server server = server()) {
            var rounds = new PracticeRounds(new ApiClient(server), clock);
            connect(rounds);
            RoundClient older = rounds.withStory("I kept this one to myself.");
            RoundClient first = rounds.withStory("I moved our jobs to a queue.");
            settled(rounds, first);
            assertThat(model.requests()).isEmpty();

            agree(rounds, first);
            RoundClient round = rounds.withStory(PracticeRounds.STORY);
            assertThat(settled(rounds, round).select("#next-step").text()).contains("Answer the follow-ups");
            assertThat(round.select(".work-on")).isEmpty();
            rounds.submit(
                    rounds.page("/read/" + PracticeRounds.subject(round)).expectFirst("#follow-ups"),
                    Map.of("reply-0", "It shipped in June."));

            Document debrief = settled(rounds, round);
            assertThat(debrief.select("#verdict").text()).isEqualTo("Yes.");
            assertThat(debrief.select("#weakest").text())
                    .contains("Claim your part", "We rewrote the importer.", "Try that moment again");
            assertThat(debrief.select(".rewrite").text()).isEqualTo("We rewrote the importer. Why did it matter?");
            assertThat(debrief.select("main").text()).doesNotContainIgnoringCase("reader");

            settled(rounds, older);
            rounds.submit(debrief.expectFirst("#automatic"), Map.of());
            settled(rounds, rounds.withStory("I told this after I had stopped it."));
            assertThat(model.requests())
                    .extracting(ChatServer.Request::text)
                    .noneMatch(text -> text.contains("to myself") || text.contains("had stopped it"));
        }
    }

    @Test
    void aFailureIsShownAndNotRepeated() throws Exception {
        try (Server server = server()) {
            var rounds = new PracticeRounds(new ApiClient(server), clock);
            connect(rounds);
            agree(rounds, rounds.withStory("I moved our jobs to a queue."));
            model.behave(_ -> new ChatServer.Response(401, "{}"));
            model.requests().clear();

            RoundClient round = rounds.withStory(PracticeRounds.STORY);
            settled(rounds, round);

            assertThat(settled(rounds, round).select("#feedback-error, #withheld"))
                    .hasSize(2);
            assertThat(model.requests()).hasSize(1);
        }
    }

    @Test
    void adviceThatWasBeingWrittenDuringAnErasureIsLeftOut() throws Exception {
        try (Server server = server()) {
            var rounds = new PracticeRounds(new ApiClient(server), clock);
            connect(rounds);
            agree(rounds, rounds.withStory("I moved our jobs to a queue."));
            Journal journal = server.store().journal();
            journal.entries(ExerciseNote.KIND).put("problem:two-sum", new ExerciseNote("Hash it."), clock.instant());
            model.behave(request -> {
                if (request.text().contains("## The findings")) {
                    journal.erasures().erase(Erasable.Type.NOTE, "problem:two-sum", clock.instant());
                }
                return answer(request);
            });

            Document debrief = settled(rounds, rounds.withStory(PracticeRounds.STORY + " It shipped in June."));

            assertThat(debrief.select("#feedback-error").text()).contains("what you just erased");
            assertThat(debrief.text()).doesNotContain("Claim your part");
        }
    }

    @Test
    void eachMemberOfAGroupAgreesForThemselves() throws Exception {
        Files.createDirectories(home.resolve("group"));
        Files.writeString(
                home.resolve("group/language-model.properties"), "address=" + model.address() + "\nmodel=tiny");
        model.behave(request -> request.text().contains("## Rubrics") ? answer(request) : ChatServer.saying("Sure!"));
        try (TestGroup group = TestGroup.start(home)) {
            ApiClient admin = group.signedIn("Grace", Role.ADMINISTRATOR);
            admin.form("/language-model/exam", Map.of());
            ChatServer.examResults(admin, "/language-model/exam", "/language-model");
            model.behave(AutomaticFeedbackTest::answer);
            var ada = new PracticeRounds(group.signedIn("Ada"), clock);
            var otto = new PracticeRounds(group.signedIn("Otto"), clock);
            for (PracticeRounds member : List.of(ada, otto)) {
                String server = Jsoup.parse(member.api()
                                .form("/language-model/offer", Map.of())
                                .body())
                        .select("[name=server]")
                        .val();
                member.api().form("/language-model/offer", Map.of("server", server, "answer", "yes"));
            }

            agree(ada, ada.withStory("I moved our jobs to a queue."));
            settled(ada, ada.withStory("Ada told this."));
            settled(otto, otto.withStory("Otto told this."));

            assertThat(model.requests())
                    .extracting(ChatServer.Request::text)
                    .anyMatch(text -> text.contains("Ada told"))
                    .noneMatch(text -> text.contains("Otto told"));
        }
    }
}
