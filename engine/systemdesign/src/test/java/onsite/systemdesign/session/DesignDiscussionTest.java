package onsite.systemdesign.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.conversation.DesignTurns;
import onsite.systemdesign.grading.DesignMeasurement;
import org.junit.jupiter.api.Test;

/// What the interviewer makes of the candidate's words.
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

    @Test
    void explainingBeforeTheRunDoesntSkipIt() {
        draws().goes(DesignPhase.DEEP_DIVE).says("Clicks reach the database.").goes(DesignPhase.DESIGN);
        assertThat(candidate.goes(DesignPhase.DEEP_DIVE).heard()).startsWith("The cache dies.");
    }

    @Test
    void withoutACacheTheStrongAnswerIsAboutTheLostMachine() {
        candidate
                .prepares()
                .draws(
                        "components: {web: {kind: service, machines: 2, calls: [db]}, db: {kind: database, machines: 2}}");
        candidate.goes(DesignPhase.DEEP_DIVE);
        assertThat(DesignMeasurement.of(candidate.now()).task())
                .contains("DB has to handle every request with one fewer machine");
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
    void aDeepDiveThatAnOlderMessageCoveredGoesDeeper() {
        var reply = Reply.of(Move.ANSWER, "");
        draws().does(new DesignEvent.Talk(BLOCKS, true, List.of("dive-collisions"), reply, ""));
        assertThat(candidate.goes(DesignPhase.DEEP_DIVE).skips(3).heard())
                .contains("You've already talked about that")
                .endsWith("Walk me through one request. What happens to it?");
    }
}
