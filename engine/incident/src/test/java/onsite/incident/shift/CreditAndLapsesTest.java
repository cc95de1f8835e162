package onsite.incident.shift;

import static onsite.incident.shift.Recording.OVERCHARGING;
import static onsite.incident.shift.Recording.paged;
import static onsite.incident.shift.Recording.silent;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.incident.shift.EvaluatedAction.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which step gets the credit or the blame, and what counts besides the repair.
final class CreditAndLapsesTest {
    private static final String FINE = "buy=6/0/0,statement=6/0/0";
    private static final String NOBODY_PAYS = "buy=6/6/0";

    private static Recording sale() {
        return Recording.overcharging("autumn-sale", Optional.of(7))
                .tell("statement")
                .pin("complaints");
    }

    private static List<Outcome> outcomes(ShiftEvaluation evaluation) {
        return evaluation.actions().stream().map(EvaluatedAction::outcome).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void aRollbackThatBreaksCheckoutIsBlamedAndTheDeployGetsTheCredit(int pause) {
        ShiftEvaluation evaluation = sale().act("roll back orders", 6, "buy=6/3/0")
                .pass(pause, NOBODY_PAYS)
                .act("deploy orders", 6, "buy=6/3/0")
                .pass(20, FINE)
                .act("refund customers", 1, FINE)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.HARMED, Outcome.FIXED, Outcome.TIDIED);
        assertThat(evaluation.actions().getFirst().note())
                .contains("It made things worse", "checkouts failed", "no longer exists");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.GOOD);
    }

    @Test
    void undoingTheMigrationCompletesTheRollback() {
        ShiftEvaluation evaluation = sale().act("roll back orders", 6, "buy=6/3/0")
                .pass(15, NOBODY_PAYS)
                .act("restart mailer", 4, NOBODY_PAYS)
                .act("run ALTER TABLE orders RENAME COLUMN cents TO total", 1, NOBODY_PAYS)
                .pass(20, FINE)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.HARMED, Outcome.NOTHING, Outcome.FIXED);
        assertThat(evaluation.actions().getLast().note()).startsWith("That completed the repair.");
    }

    @Test
    void aMitigationThatBreaksAnotherJourneyIsATradeAndNoRelief() {
        String failing = "buy=6/1/0,statement=6/0/0";
        ShiftEvaluation evaluation = Recording.overcharging("charged-twice", Optional.empty())
                .pass(20, OVERCHARGING)
                .act("set retries of orders to 0", 1, failing)
                .pass(30, failing)
                .diagnosed();

        EvaluatedAction action = evaluation.actions().getFirst();
        assertThat(action.outcome()).isEqualTo(Outcome.TRADED);
        assertThat(action.note())
                .startsWith("That traded one failure for another.")
                .endsWith("Afterward, 10 of 60 checkouts failed.");
    }

    @Test
    void aUselessActionsNoteGivesTheNumbersIfThingsGotWorse() {
        ShiftEvaluation evaluation = Recording.overcharging("expensive-tea", Optional.empty())
                .pass(20, "buy=6/2/0")
                .act("limit 198.51.100.6", 1, NOBODY_PAYS)
                .pass(30, NOBODY_PAYS)
                .diagnosed();

        assertThat(evaluation.actions().getFirst().note())
                .isEqualTo("That didn't solve it. Afterward, 60 of 60 checkouts failed.");
    }

    @Test
    void aValueThatFallsShortGetsNoCredit() {
        String failing = "buy=6/2/0";
        ShiftEvaluation evaluation = Recording.overcharging("expensive-tea", Optional.empty())
                .pass(20, failing)
                .act("set timeout of payments to 350", 1, failing)
                .pass(20, failing)
                .act("set timeout of payments to 3000", 1, failing)
                .pass(20, FINE)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.NOTHING, Outcome.FIXED);
    }

    @Test
    void harmThatShowsLateIsBlamedOnTheActionThatReachesIt() {
        ShiftEvaluation evaluation = paged().fix()
                .act("take out mailer-1", 1, FINE)
                .pass(3, FINE)
                .act("restart orders", 6, FINE)
                .pass(20, FINE + ",confirmation=6/6/0")
                .end();

        assertThat(outcomes(evaluation)).endsWith(Outcome.HARMED, Outcome.NOTHING);
    }

    @Test
    void anIncidentThatGrowsIsNotBlamedOnAnotherService() {
        ShiftEvaluation evaluation = Recording.overcharging("checkout-fails", Optional.empty())
                .pass(10, "buy=6/2/0")
                .act("restart mailer", 4, NOBODY_PAYS)
                .pass(20, NOBODY_PAYS)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.NOTHING);
    }

    @Test
    void theNextActionIsNotBlamedForHarmThatHadJustSetIn() {
        ShiftEvaluation evaluation = sale().act("roll back orders", 3, OVERCHARGING)
                .pass(4, NOBODY_PAYS)
                .act("roll back payments", 4, NOBODY_PAYS)
                .pass(20, NOBODY_PAYS)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.HARMED, Outcome.NOTHING);
        assertThat(evaluation.actions().getLast().note()).isEqualTo("That didn't solve it.");
    }

    @Test
    void aLeakThatReachesTheSecondServerIsNotBlamedOnASetting() {
        ShiftEvaluation evaluation = Recording.overcharging("checkout-fails", Optional.empty())
                .pass(20, "buy=6/3/0")
                .act("set retries of orders to 1", 1, NOBODY_PAYS)
                .pass(20, NOBODY_PAYS)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.NOTHING);
    }

    @Test
    void undoingAMitigationTooEarlyIsHarm() {
        ShiftEvaluation evaluation = sale().act("switch off sale", 1, OVERCHARGING)
                .pass(20, FINE)
                .act("switch on sale", 1, FINE)
                .pass(20, OVERCHARGING)
                .diagnosed();

        assertThat(outcomes(evaluation)).containsExactly(Outcome.HELPED, Outcome.HARMED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFeatureThatIsStillOffIsNamed(boolean restored) {
        ShiftEvaluation evaluation = sale().act("switch off sale", 1, OVERCHARGING)
                .act("deploy orders", 6, FINE)
                .act(restored ? "switch on sale" : "refund customers", 1, FINE)
                .pass(20, FINE)
                .diagnosed();

        assertThat(evaluation.lead().endsWith("You left “sale” switched off.")).isNotEqualTo(restored);
    }

    @Test
    void onlyARefundAfterTheFixLeavesNobodyOvercharged() {
        Recording early = sale().act("refund customers", 1, OVERCHARGING)
                .act("deploy orders", 6, OVERCHARGING)
                .pass(20, FINE);
        Recording late =
                sale().act("deploy orders", 6, OVERCHARGING).pass(20, FINE).act("refund everybody", 1, FINE);

        ShiftEvaluation owing = early.diagnosed();
        assertThat(owing.headline()).isEqualTo("You fixed it, but overcharged 14 more customers after your refund");
        assertThat(owing.rating().level()).isEqualTo(Rating.GOOD);
        assertThat(late.diagnosed().rating().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void silenceAndLeftoversTogetherAreOnlyPartlySolvedUnlessTheEndHasSettledTheLapses() {
        assertThat(silentRollback().diagnosed().rating().level()).isEqualTo(Rating.HARD);
        assertThat(silentRollback().diagnosed(Optional.of(List.of())).rating().level())
                .isEqualTo(Rating.EASY);
    }

    private static Recording silentRollback() {
        return Recording.overcharging("charged-twice", Optional.of(1))
                .pin("two-charges")
                .act("roll back payments", 4, OVERCHARGING)
                .pass(20, FINE);
    }

    @Test
    void anUpdateHasToAdmitTheTroubleAndComeInTime() {
        assertThat(silent().pin("pool").fix().end().rating().reason())
                .endsWith("You never told customers what was wrong, although 84 were affected.");
        assertThat(silent().tell("nothing").tell("browse").fix().end().rating().lapses())
                .hasSize(1);
        assertThat(silent().pass(360, 6).tell("buy").fix().end().rating().lapses())
                .containsExactly("waited 6 minutes before you told customers");
        assertThat(silent().fix().pass(360, 0).tell("buy").end().rating().lapses())
                .isEmpty();
    }

    @Test
    void aChangeIsOnlyASuspect() {
        ShiftEvaluation guess = paged().pinChange("orders 42", "release")
                .pinChange("catalog 17")
                .fix()
                .end();
        assertThat(guess.headline()).isEqualTo("You fixed it, but pinned only suspects");
        assertThat(guess.rating().level()).isEqualTo(Rating.HARD);

        Recording careful = paged().pinChange("orders 42", "release")
                .pinChange("catalog 17")
                .pin("pool");
        assertThat(careful.fix().end().rating().level()).isEqualTo(Rating.EASY);
        Recording scattered =
                paged().pinChange("mailer 6").pinChange("catalog 17").pin("pool");
        assertThat(scattered.fix().end().rating().lapses())
                .containsExactly("pinned 2 changes that had nothing to do with it");
    }
}
