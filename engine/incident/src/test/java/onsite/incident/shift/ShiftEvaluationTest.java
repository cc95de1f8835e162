package onsite.incident.shift;

import static onsite.incident.shift.Recording.paged;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.coach.memory.Rating;
import onsite.incident.drill.UserJourney;
import org.junit.jupiter.api.Test;

class ShiftEvaluationTest {

    private static List<String> notes(ShiftEvaluation evaluation) {
        return IncidentTimeline.of(evaluation).stream()
                .map(IncidentTimeline.Step::note)
                .toList();
    }

    @Test
    void theHeadlineCountsFromThePinToTheActionThatHelped() {
        ShiftEvaluation evaluation =
                paged().pass(10, 6).pin("quiet-error").pass(95, 6).fix().end();
        assertThat(evaluation.headline()).isEqualTo("You knew the cause 95 seconds before you acted");
        assertThat(evaluation.lead())
                .isEqualTo("714 customers couldn't pay. For 594 of them, you had already pinned the evidence.");
        assertThat(evaluation.impact()).isEqualTo("From 14:58:30 to 15:00:29, 714 of 714 checkouts failed.");
        assertThat(evaluation.recovered()).contains(149);
        assertThat(notes(evaluation))
                .contains("That points to the cause. It was clearly visible by 14:58:15, 25 seconds before the page.");
    }

    @Test
    void waitingForMinutesWithTheEvidenceCostsTheBestRating() {
        ShiftEvaluation evaluation = paged().pin("pool").pass(274, 6).fix().end();
        assertThat(evaluation.headline()).isEqualTo("You knew the cause 4 minutes before you acted");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.GOOD);
    }

    @Test
    void aRestartThatStopsHelpingBeforeItIsDoneStillHelped() {
        Recording shift = paged().add(at -> new ShiftEvent.Action(at, Optional.of("restart orders")))
                .pass(8, 6)
                .pass(10, 0)
                .add(at -> new ShiftEvent.Done(at, Optional.empty()));
        assertThat(shift.pass(30, 6).end().actions().getFirst().note()).startsWith("It only helped for a few seconds.");
    }

    @Test
    void nobodyKnewACauseThatTheyThenGotWrong() {
        ShiftEvaluation evaluation =
                paged().pin("quiet-error").pass(95, 6).fix().end(ShiftEvent.Ending.STOPPED, "small-pool");
        assertThat(evaluation.headline()).isEqualTo("You fixed it, but missed the cause");
        assertThat(evaluation.knew()).isEmpty();
        assertThat(evaluation.rating().level()).isEqualTo(Rating.HARD);
    }

    @Test
    void rollingBackFirstAndFindingTheEvidenceAfterwardIsFlawless() {
        ShiftEvaluation evaluation = paged().fix().pass(100, 0).pin("release").end();
        assertThat(evaluation.headline()).isEqualTo("You fixed it, and found the evidence afterward");
        assertThat(evaluation.rating().reason()).endsWith("The evidence came only after the fix.");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void anActionGetsNoCreditOnceCustomersAreFine() {
        for (int calm = 3; calm <= 8; calm++) {
            EvaluatedAction restart = paged().pass(calm, 0)
                    .act("restart orders", 0, 0)
                    .pass(20, 0)
                    .end()
                    .actions()
                    .getFirst();
            assertThat(restart.outcome()).isEqualTo(EvaluatedAction.Outcome.NOTHING);
            assertThat(restart.before()).contains(0);
        }
    }

    @Test
    void anActionGetsNoCreditForAnEarlierFix() {
        for (String action : List.of("restart orders", "switch off ratings")) {
            ShiftEvaluation evaluation = paged().act("roll back orders", 6, 0)
                    .pass(1, 6)
                    .act(action, 0, 0)
                    .pass(20, 0)
                    .end();
            assertThat(evaluation.actions().getLast().outcome().isRelief())
                    .as(action)
                    .isFalse();
        }
    }

    @Test
    void aRestartThatEndsWhatTheFixLeftBehindHelped() {
        ShiftEvaluation evaluation = paged().act("roll back orders", 6, 0)
                .pass(15, 6)
                .act("restart orders", 6, 0)
                .pass(20, 0)
                .end();
        assertThat(evaluation.actions().getLast().outcome()).isEqualTo(EvaluatedAction.Outcome.HELPED);
    }

    @Test
    void blindTriesCostTheBestRatingAndTheRepairShowsItsCost() {
        ShiftEvaluation evaluation = paged().act("restart orders", 6, 0)
                .pass(15, 0)
                .act("restart orders", 0, 0)
                .pass(15, 0)
                .fix()
                .pin("pool")
                .end();
        assertThat(evaluation.rating().level()).isEqualTo(Rating.GOOD);
        assertThat(evaluation.rating().reason())
                .isEqualTo(
                        "You fixed it and named the cause, but it took 3 tries. One of your actions did no lasting good. The evidence came only after the fix.");
        assertThat(evaluation.actions().getLast().note())
                .endsWith("While it ran, 24 of 24 checkouts failed, up from 0% just before.");
    }

    @Test
    void mitigatingBeforeTheEvidenceAndFixingAfterItIsFlawless() {
        ShiftEvaluation evaluation = paged().act("restart orders", 6, 0)
                .pass(15, 0)
                .pin("pool")
                .fix()
                .end();
        assertThat(evaluation.headline()).isEqualTo("You found the cause and fixed it");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void aLogMessageFirstShowedWithItsFirstLine() {
        Recording shift = paged().add(at ->
                new ShiftEvent.Pin(at, "log", "", List.of("quiet-error"), OptionalInt.of(25), OptionalInt.of(19)));
        assertThat(notes(shift.fix().end()))
                .contains("That points to the cause. It first showed at 14:58:19, 21 seconds before the page.");
    }

    @Test
    void confirmationsThatAllArriveAreNotLate() {
        assertThat(paged().shift().recently(UserJourney.CONFIRMATION))
                .isEqualTo("In the last 10 seconds, no confirmations were late");
    }

    @Test
    void theTriggerAndTheEarlierChangeAreBothRight() {
        Map.of(
                        "bank-is-back",
                        List.of("set retries of orders to 3", "other-company"),
                        "no-confirmation",
                        List.of("mailer 6", "data"))
                .forEach((slug, answers) -> assertThat(answers)
                        .allMatch(since -> GradedDiagnosis.of(
                                        Recording.drill(slug), Optional.of(new ShiftEvent.Cause(0, "", "", since)))
                                .since()
                                .right()));
    }

    @Test
    void aRightGuessWithoutEvidenceIsNotGood() {
        assertThat(paged().pin("declined").fix().end().rating().level()).isEqualTo(Rating.HARD);
        ShiftEvaluation unpinned = paged().pin("pool")
                .add(at -> new ShiftEvent.Unpin(at, "pool"))
                .fix()
                .end();
        assertThat(unpinned.headline()).isEqualTo("You fixed it, but pinned no evidence for the cause");
    }

    @Test
    void pressingEveryButtonIsNotGoodInEitherOrder() {
        Recording before = paged().pin("pool");
        Recording after = paged().pin("pool").fix();
        for (String action : List.of("switch off ratings", "add a server to payments", "restart mailer")) {
            before.act(action, 6, 0);
            after.act(action, 0, 0);
        }
        for (ShiftEvaluation evaluation :
                List.of(before.fix().end(), after.pass(20, 0).end())) {
            assertThat(evaluation.headline()).isEqualTo("You fixed it, but 3 of your 4 actions did no good");
            assertThat(evaluation.rating().level()).isEqualTo(Rating.HARD);
        }
    }

    @Test
    void aRestartThatHelpsForAWhileIsMeasuredAndIsNoHarm() {
        ShiftEvaluation evaluation = paged().pin("pool")
                .act("restart orders", 6, 0)
                .pass(25, 0)
                .pass(30, 6)
                .fix()
                .end();
        EvaluatedAction restart = evaluation.actions().getFirst();
        assertThat(restart.outcome()).isEqualTo(EvaluatedAction.Outcome.RETURNED);
        assertThat(restart.note()).startsWith("It helped for about 25 seconds.");
        assertThat(restart.before()).contains(100);
        assertThat(restart.after()).contains(0);
        assertThat(evaluation.headline()).endsWith("before you took the action that helped");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void stoppingRightAfterARestartProvesNothing() {
        ShiftEvaluation evaluation =
                paged().pin("pool").act("restart orders", 6, 0).pass(15, 0).end();
        assertThat(evaluation.headline()).isEqualTo("You stopped before it was clearly over");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.AGAIN);
    }

    @Test
    void aLargerPoolThatOutlastsTheLastMinuteIsNoRepair() {
        ShiftEvaluation evaluation = paged().pin("pool")
                .act("set connections of orders to 32", 0, 0)
                .pass(70, 0)
                .end(ShiftEvent.Ending.HELD, "connection-leak");
        assertThat(evaluation.headline()).isEqualTo("You stopped the symptoms, but not the cause");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.HARD);
    }

    @Test
    void takingDownAHealthyServiceIsHarm() {
        ShiftEvaluation evaluation = paged().pin("pool")
                .act("restart catalog", 6, 3)
                .pass(10, 6)
                .fix()
                .end();
        assertThat(evaluation.actions().getFirst().note())
                .isEqualTo("It made things worse: 12 of 27 page views failed.");
        assertThat(evaluation.rating().level()).isEqualTo(Rating.GOOD);
    }

    @Test
    void anActionIsNotBlamedWhenTheFaultComesBackByItself() {
        ShiftEvaluation evaluation = paged().act("restart orders", 6, 0)
                .pass(25, 0)
                .act("restart mailer", 6, 0)
                .pass(20, 6)
                .fix()
                .end();
        assertThat(evaluation.rating().harmful()).isZero();
    }

    @Test
    void theAuthorsExplanationIsLeftOutOnceItNoLongerApplies() {
        ShiftEvaluation evaluation =
                paged().fix().act("restart orders", 0, 0).pass(20, 0).end();
        assertThat(evaluation.actions().getLast().note()).isEqualTo("You had already dealt with the cause.");
    }

    @Test
    void anInterruptedShiftOnlyCountsIfItWasFixed() {
        assertThat(paged().pass(20, 6)
                        .end(ShiftEvent.Ending.INTERRUPTED, "connection-leak")
                        .counts())
                .isFalse();
        assertThat(paged().fix()
                        .end(ShiftEvent.Ending.INTERRUPTED, "connection-leak")
                        .counts())
                .isTrue();
        assertThat(new Recording().pass(20, 0).end().counts()).isFalse();
    }

    @Test
    void updatesAreComparedWithWhatFailedAndWithTheirPromise() {
        ShiftEvaluation evaluation = paged().add(
                        at -> new ShiftEvent.Tell(at, "a", List.of("browse"), OptionalInt.of(1)))
                .pass(90, 6)
                .add(at -> new ShiftEvent.Tell(at, "b", List.of("buy"), OptionalInt.of(10)))
                .fix()
                .end();
        assertThat(notes(evaluation))
                .contains(
                        "Nothing was wrong with page views at that time. You left out checkouts, which were affected. You promised an update by 14:59, but sent none by then.",
                        "You named what was affected. You promised an update by 15:10, and the drill ended before then.");
    }

    @Test
    void anUpdateAfterTheOutageMayNameWhatFailed() {
        assertThat(notes(Recording.silent().fix().pass(120, 0).tell("buy").end()))
                .anyMatch(note -> note.startsWith("You named what was affected."));
    }

    @Test
    void theLastMinuteIgnoresRequestsThatWereAlreadyFailing() {
        Recording over = paged().add(ShiftEvent.Over::new).pass(4, 6).pass(20, 0);
        assertThat(over.shift().objection()).isEmpty();
        assertThat(over.pass(5, 6).shift().objection())
                .contains("It isn't over. In the last 10 seconds, 30 of 60 checkouts failed.");
    }

    @Test
    void theCheckOfFactsMarksOnlyWhatTheRecordContradicts() {
        var check = new PostmortemFactCheck(paged().pass(110, 6).fix().end());
        assertThat(
                        check.doubts(
                                "It began at 14:58, and the outage lasted 2 minutes. About 750 customers couldn't pay. Ines deployed at 09:58. 12 customers had American cards."))
                .isEmpty();
        assertThat(check
                        .doubts("It came back at 15:09. 5,000 customers couldn't pay, and we were down for 20 minutes.")
                        .stream()
                        .map(PostmortemFactCheck.Doubt::sentence))
                .containsExactly(
                        "The record has nothing at 15:09. Your shift ran from 14:58 to 15:00.",
                        "The record doesn't show 5,000. 744 customers couldn't pay.",
                        "The first and the last failure were only 124 seconds apart.");
    }
}
