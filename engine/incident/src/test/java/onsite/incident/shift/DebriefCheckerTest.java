package onsite.incident.shift;

import static onsite.incident.shift.Recording.OVERCHARGING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.incident.drill.UserJourney;
import onsite.incident.shift.EvaluatedAction.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a journey may get worse without blame. The sentences are written by hand, so that they can be wrong.
final class DebriefCheckerTest {
    private static final String TRADE = "Afterward, 20 of 60 checkouts failed.";
    private static final String SPIKE = "There's one more spike. Afterward, 18 of 18 checkouts failed.";
    private static final String RELAPSE = "Afterward, 60 of 60 checkouts failed.";

    private static final String NO_TRADE = "called a trade, but it takes one better journey and another worse one";
    private static final String PRAISED = "praised, but checkouts got worse";
    private static final String NOT_BLAMED = "not blamed, but checkouts stayed worse";

    /// About the first action.
    private static List<String> objections(Recording recording, Outcome outcome, String note) {
        OnCallShift shift = recording.shift();
        UserJourney journey = outcome == Outcome.TRADED ? UserJourney.STATEMENT : UserJourney.BUY;
        var judged = new EvaluatedAction(
                shift.completedActions().getFirst(), outcome, journey, Optional.empty(), Optional.empty(), note);
        return new DebriefChecker(shift, judged).disagreements();
    }

    private static Recording withoutRetries(String counts) {
        return Recording.overcharging("charged-twice", Optional.empty())
                .act("set retries of orders to 0", 1, counts)
                .pass(30, counts);
    }

    /// Every checkout fails for eight seconds after the rollback, until the next action.
    private static Recording spike(int failingInTheEnd) {
        return Recording.paged()
                .pass(20, 2)
                .act("roll back orders", 6, 0)
                .pass(8, 6)
                .act("restart payments", 6, 0)
                .pass(20, failingInTheEnd);
    }

    /// The shift began with ten seconds in which every checkout failed.
    private static Recording relapse(int failingBefore) {
        return Recording.paged()
                .pass(20, failingBefore)
                .act("restart orders", 6, 0)
                .pass(30, 6);
    }

    @Test
    void acceptsADisclosedTrade() {
        assertThat(objections(withoutRetries("buy=6/2/0,statement=6/0/0"), Outcome.TRADED, TRADE))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "That traded one failure for another.",
                "Afterward, 19 of 60 checkouts failed.",
                "Afterward, 20 of 60 page views failed.",
                "Afterward, 20 of 60 checkouts succeeded.",
                "Afterward, 4 of 12 checkouts failed."
            })
    void aTradeHasToStateItsPrice(String note) {
        assertThat(objections(withoutRetries("buy=6/2/0,statement=6/0/0"), Outcome.TRADED, note))
                .contains(NOT_BLAMED);
    }

    @Test
    void aTradeNeedsABetterJourneyAndAWorseOne() {
        assertThat(objections(withoutRetries("buy=6/2/0,statement=6/2/0"), Outcome.TRADED, TRADE))
                .contains(NO_TRADE, NOT_BLAMED);
        assertThat(objections(withoutRetries("buy=6/0/0,statement=6/0/0"), Outcome.TRADED, ""))
                .containsExactly(NO_TRADE);
    }

    @Test
    void disclosingOneJourneyDoesNotExcuseAnother() {
        Recording shift = Recording.overcharging("charged-twice", Optional.empty())
                .pass(10, OVERCHARGING + ",browse=3/0/0")
                .act("set retries of orders to 0", 1, OVERCHARGING)
                .pass(30, "browse=3/3/0,buy=6/2/0,statement=6/0/0");

        assertThat(objections(shift, Outcome.TRADED, TRADE))
                .containsExactly("called a trade, but doesn't own up to the page views");
    }

    @Test
    void realCountsThatPlayTheHarmDownAreNoDisclosure() {
        Recording shift = Recording.overcharging("charged-twice", Optional.empty())
                .act("set retries of orders to 0", 1, OVERCHARGING)
                .pass(10, "buy=6/2/0,statement=6/0/0")
                .pass(20, "buy=6/6/0,statement=6/0/0");

        assertThat(objections(shift, Outcome.TRADED, TRADE)).contains(NOT_BLAMED);
    }

    @Test
    void acceptsAFixWithADisclosedSpikeThatPasses() {
        assertThat(objections(spike(0), Outcome.FIXED, SPIKE)).doesNotContain(PRAISED);
        assertThat(objections(spike(2), Outcome.FIXED, SPIKE)).contains(PRAISED);
        assertThat(objections(spike(0), Outcome.HELPED, SPIKE)).contains(PRAISED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "There's one more spike.",
                "There's one more spike. Afterward, 12 of 18 checkouts failed.",
                "Afterward, 18 of 18 checkouts failed."
            })
    void aSpikeHasToBeNamedAndCounted(String note) {
        assertThat(objections(spike(0), Outcome.FIXED, note)).contains(PRAISED);
    }

    @Test
    void lastingHarmIsNoSpikeEvenIfALaterActionEndsIt() {
        String note = "There's one more spike. Afterward, 60 of 60 checkouts failed.";

        assertThat(objections(relapse(2).fix(), Outcome.FIXED, note)).contains(PRAISED, NOT_BLAMED);
    }

    @Test
    void acceptsADisclosedRelapse() {
        assertThat(objections(relapse(2), Outcome.NOTHING, RELAPSE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "That didn't solve it.",
                "Things got worse afterward.",
                "Afterward, 50 of 60 checkouts failed.",
                "Afterward, 0 of 30 page views failed."
            })
    void aRelapseHasToBeCounted(String note) {
        assertThat(objections(relapse(2), Outcome.NOTHING, note)).contains(NOT_BLAMED);
    }

    @Test
    void breakingAHealthyJourneyOrReachingANewLowIsNoRelapse() {
        Recording newLow = Recording.overcharging("charged-twice", Optional.empty())
                .pass(20, 2)
                .act("restart orders", 6, 0)
                .pass(30, 6);

        assertThat(objections(relapse(0), Outcome.NOTHING, RELAPSE)).containsExactly(NOT_BLAMED);
        assertThat(objections(newLow, Outcome.NOTHING, RELAPSE)).containsExactly(NOT_BLAMED);
    }
}
