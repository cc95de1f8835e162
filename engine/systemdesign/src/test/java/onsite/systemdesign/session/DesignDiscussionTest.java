package onsite.systemdesign.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.rubrics.Answer;
import onsite.rubrics.Exchange;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignNotes;
import onsite.systemdesign.conversation.DesignTurns;
import onsite.systemdesign.grading.DesignAnswers;
import org.junit.jupiter.api.Test;

/// What the interviewer makes of the candidate's words, and which of them reach the reader.
class DesignDiscussionTest {
    private static final String CACHED = """
            components:
              web: {kind: service, machines: 2, calls: [cache]}
              cache: {kind: cache, machines: 2, misses: [db]}
              db: {kind: database, machines: 2}
            """;
    private static final String BLOCKS = "Each server takes a block of numbers.";

    private final Candidate candidate = new Candidate("url-shortener", "links=200000 budget=5500");

    private Candidate draws() {
        return candidate.prepares().draws(CACHED);
    }

    private List<Answer> answers() {
        return DesignAnswers.of(candidate.now());
    }

    @Test
    void withoutADeepDiveEveryQuestionIsABlankAnswer() {
        assertThat(answers())
                .allMatch(Answer::isBlank)
                .extracting(Answer::title)
                .containsExactly(
                        "API",
                        "Tables and keys",
                        "Deep dive: dead cache",
                        "Deep dive: hot link",
                        "Deep dive: growth",
                        "Deep dive: collisions",
                        "No code leads to the wrong link");
    }

    @Test
    void theApiAndTheTablesMayComeInTheChat() {
        candidate.says("POST /links returns a code.");
        draws().does(new DesignEvent.Note("GET /CODE redirects", "")).says("One table, keyed by code.");
        assertThat(answers().get(0).words())
                .containsExactly("GET /CODE redirects", "POST /links returns a code.", "One table, keyed by code.");
        assertThat(answers().get(1).words()).contains("One table, keyed by code.");
    }

    @Test
    void aDeepDiveHasItsOwnConversationAndWhatChanged() {
        draws().goes(DesignPhase.DEEP_DIVE).runs("dead-cache", Map.of()).says("Clicks reach the database.");
        candidate.goes(DesignPhase.DESIGN).draws(CACHED.replace("database, machines: 2", "database, machines: 5"));
        candidate.says("So I added replicas.").goes(DesignPhase.DEEP_DIVE);

        Answer dive = answers().get(2);
        assertThat(dive.conversation().getFirst().interviewer())
                .startsWith("The cache dies.")
                .contains("Tell me what");
        assertThat(dive.conversation().getLast())
                .isEqualTo(new Exchange(
                        "Take one request. What should happen to it, step by step?", "So I added replicas."));
        assertThat(dive.context())
                .contains("200,000 new links a day", "Simulated: It held.", "changed it to", "machines: 5");
        assertThat(answers().get(3).title()).isEqualTo("Deep dive: hot link");
        assertThat(answers().get(3).isBlank()).isTrue();
    }

    @Test
    void explainingBeforeTheRunDoesntSkipIt() {
        draws().goes(DesignPhase.DEEP_DIVE).says("Clicks reach the database.").goes(DesignPhase.DESIGN);
        assertThat(candidate.goes(DesignPhase.DEEP_DIVE).heard()).startsWith("The cache dies.");
    }

    @Test
    void withoutACacheTheNotesAreAboutTheLostMachine() {
        candidate
                .prepares()
                .draws(
                        "components: {web: {kind: service, machines: 2, calls: [db]}, db: {kind: database, machines: 2}}");
        candidate.goes(DesignPhase.DEEP_DIVE);
        assertThat(answers().get(2).notes()).isEqualTo(DesignNotes.LOST_MACHINE);
    }

    @Test
    void aModelPicksFactsButNeverSeesTheirAnswersFirst() {
        DesignInterview interview = candidate.now().interview();
        assertThat(DesignTurns.request(candidate.now(), "Hello").text())
                .doesNotContain(
                        "five years",
                        "50 ms",
                        "200,000",
                        "5,500",
                        "302",
                        "block of numbers",
                        interview.notes().context());
        assertThat(candidate
                        .tells("Forever?", "{'facts': ['retention'], 'say': ''}")
                        .heard())
                .isEqualTo("Links work for five years, unless their creator chose an earlier date.");
        assertThat(candidate
                        .tells("What do people paste?", "{'facts': ['the-statement'], 'say': ''}")
                        .heard())
                .isEqualTo(interview.problem());
        assertThat(candidate
                        .tells(BLOCKS, "{'say': 'Does that fit {budget}?', 'help': 0}")
                        .heard())
                .isEqualTo("Does that fit {budget}?");
    }

    @Test
    void aDeepDiveThatAnOlderMessageCoveredGoesDeeperAndKeepsTheEarlierWords() {
        var reply = Reply.of(Move.ANSWER, "");
        draws().does(new DesignEvent.Talk(BLOCKS, true, List.of("dive-collisions"), reply, ""));
        assertThat(candidate.goes(DesignPhase.DEEP_DIVE).skips(3).heard())
                .contains("You've already talked about that")
                .endsWith("Walk me through one request. What happens to it?");
        assertThat(answers().getLast().words()).containsExactly(BLOCKS);
    }
}
