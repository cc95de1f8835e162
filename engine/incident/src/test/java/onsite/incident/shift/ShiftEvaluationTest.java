package onsite.incident.shift;

import static onsite.incident.shift.Recording.paged;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.coach.session.TimedEvent;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.Drill;
import onsite.incident.drill.RootCause;
import onsite.incident.drill.UserJourney;
import org.junit.jupiter.api.Test;

class ShiftEvaluationTest {

    private static List<String> notes(ShiftEvaluation findings) {
        return IncidentTimeline.of(findings).stream()
                .map(IncidentTimeline.Step::note)
                .toList();
    }

    @Test
    void theHeadlineCountsFromThePinToTheActionThatHelped() {
        ShiftEvaluation findings =
                paged().pass(10, 6).pin("quiet-error").pass(95, 6).fix().end();
        assertThat(findings.headline()).isEqualTo("You knew the cause 95 seconds before you acted");
        assertThat(findings.lead())
                .isEqualTo("714 customers couldn't pay. For 594 of them, you had already pinned the evidence.");
        assertThat(findings.impact()).isEqualTo("From 14:58:30 to 15:00:29, 714 of 714 checkouts failed.");
        assertThat(findings.recovered()).contains(149);
        assertThat(notes(findings))
                .contains("That points to the cause. It was clearly visible by 14:58:15, 25 seconds before the page.");
    }

    @Test
    void waitingForMinutesWithTheEvidenceCostsTheBestRating() {
        ShiftEvaluation findings = paged().pin("pool").pass(274, 6).fix().end();
        assertThat(findings.headline()).isEqualTo("You knew the cause 4 minutes before you acted");
        assertThat(findings.standing().level()).isEqualTo(Rating.GOOD);
    }

    @Test
    void aRestartThatStopsHelpingBeforeItIsDoneStillHelped() {
        Recording shift = paged().add(ShiftEvent.Type.ACTION, "text", "restart orders")
                .pass(8, 6)
                .pass(10, 0)
                .add(ShiftEvent.Type.DONE);
        assertThat(shift.pass(30, 6).end().moves().getFirst().note()).startsWith("It only helped for a few seconds.");
    }

    @Test
    void nobodyKnewACauseThatTheyThenGotWrong() {
        ShiftEvaluation findings = paged().pin("quiet-error").pass(95, 6).fix().end("stopped", "small-pool");
        assertThat(findings.headline()).isEqualTo("You fixed it, but missed the cause");
        assertThat(findings.knew()).isEmpty();
        assertThat(findings.standing().level()).isEqualTo(Rating.HARD);
    }

    @Test
    void rollingBackFirstAndFindingTheEvidenceAfterwardIsFlawless() {
        ShiftEvaluation findings = paged().fix().pass(100, 0).pin("release").end();
        assertThat(findings.headline()).isEqualTo("You fixed it, and found the evidence afterward");
        assertThat(findings.standing().reason()).endsWith("The evidence came only after the fix.");
        assertThat(findings.standing().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void anActionGetsNoCreditOnceCustomersAreFine() {
        for (int calm = 3; calm <= 8; calm++) {
            EvaluatedAction restart = paged().pass(calm, 0)
                    .act("restart orders", 0, 0)
                    .pass(20, 0)
                    .end()
                    .moves()
                    .getFirst();
            assertThat(restart.outcome()).isEqualTo(EvaluatedAction.Outcome.NOTHING);
            assertThat(restart.before()).contains(0);
        }
    }

    @Test
    void anActionGetsNoCreditForAnEarlierFix() {
        for (String action : List.of("restart orders", "switch off ratings")) {
            ShiftEvaluation findings = paged().act("roll back orders", 6, 0)
                    .pass(1, 6)
                    .act(action, 0, 0)
                    .pass(20, 0)
                    .end();
            assertThat(findings.moves().getLast().outcome().isRelief())
                    .as(action)
                    .isFalse();
        }
    }

    @Test
    void aRestartThatEndsWhatTheFixLeftBehindHelped() {
        ShiftEvaluation findings = paged().act("roll back orders", 6, 0)
                .pass(15, 6)
                .act("restart orders", 6, 0)
                .pass(20, 0)
                .end();
        assertThat(findings.moves().getLast().outcome()).isEqualTo(EvaluatedAction.Outcome.HELPED);
    }

    @Test
    void blindTriesCostTheBestRatingAndTheRepairShowsItsCost() {
        ShiftEvaluation findings = paged().act("restart orders", 6, 0)
                .pass(15, 0)
                .act("restart orders", 0, 0)
                .pass(15, 0)
                .fix()
                .pin("pool")
                .end();
        assertThat(findings.standing().level()).isEqualTo(Rating.GOOD);
        assertThat(findings.standing().reason())
                .isEqualTo(
                        "You fixed it and named the cause, but it took 3 tries. One of your actions did no lasting good. The evidence came only after the fix.");
        assertThat(findings.moves().getLast().note())
                .endsWith("While it ran, 24 of 24 checkouts failed, up from 0% just before.");
    }

    @Test
    void mitigatingBeforeTheEvidenceAndFixingAfterItIsFlawless() {
        ShiftEvaluation findings = paged().act("restart orders", 6, 0)
                .pass(15, 0)
                .pin("pool")
                .fix()
                .end();
        assertThat(findings.headline()).isEqualTo("You found the cause and fixed it");
        assertThat(findings.standing().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void aLogMessageFirstShowedWithItsFirstLine() {
        Recording shift = paged().add(
                        ShiftEvent.Type.PIN, "key", "log", "signals", "quiet-error", "visible", "25", "first", "19");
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
                                        Recording.drill(slug),
                                        Optional.of(new ShiftEvent(ShiftEvent.Type.CAUSE, 0, Map.of("since", since))))
                                .since()
                                .right()));
    }

    @Test
    void aRightGuessWithoutEvidenceIsNotGood() {
        assertThat(paged().pin("declined").fix().end().standing().level()).isEqualTo(Rating.HARD);
        ShiftEvaluation unpinned = paged().pin("pool")
                .add(ShiftEvent.Type.UNPIN, "key", "pool")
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
        for (ShiftEvaluation findings :
                List.of(before.fix().end(), after.pass(20, 0).end())) {
            assertThat(findings.headline()).isEqualTo("You fixed it, but 3 of your 4 actions did no good");
            assertThat(findings.standing().level()).isEqualTo(Rating.HARD);
        }
    }

    @Test
    void aRestartThatHelpsForAWhileIsMeasuredAndIsNoHarm() {
        ShiftEvaluation findings = paged().pin("pool")
                .act("restart orders", 6, 0)
                .pass(25, 0)
                .pass(30, 6)
                .fix()
                .end();
        EvaluatedAction restart = findings.moves().getFirst();
        assertThat(restart.outcome()).isEqualTo(EvaluatedAction.Outcome.RETURNED);
        assertThat(restart.note()).startsWith("It helped for about 25 seconds.");
        assertThat(restart.before()).contains(100);
        assertThat(restart.after()).contains(0);
        assertThat(findings.headline()).endsWith("before you did what helped");
        assertThat(findings.standing().level()).isEqualTo(Rating.EASY);
    }

    @Test
    void stoppingRightAfterARestartProvesNothing() {
        ShiftEvaluation findings =
                paged().pin("pool").act("restart orders", 6, 0).pass(15, 0).end();
        assertThat(findings.headline()).isEqualTo("You stopped before it was clearly over");
        assertThat(findings.standing().level()).isEqualTo(Rating.AGAIN);
    }

    @Test
    void aLargerPoolThatOutlastsTheLastMinuteIsNoRepair() {
        ShiftEvaluation findings = paged().pin("pool")
                .act("set connections of orders to 32", 0, 0)
                .pass(70, 0)
                .end("held", "connection-leak");
        assertThat(findings.headline()).isEqualTo("You stopped the symptoms, but not the cause");
        assertThat(findings.standing().level()).isEqualTo(Rating.HARD);
    }

    @Test
    void takingDownAHealthyServiceIsHarm() {
        ShiftEvaluation findings = paged().pin("pool")
                .act("restart catalog", 6, 3)
                .pass(10, 6)
                .fix()
                .end();
        assertThat(findings.moves().getFirst().note()).isEqualTo("It made things worse: 12 of 27 page views failed.");
        assertThat(findings.standing().level()).isEqualTo(Rating.GOOD);
    }

    @Test
    void anActionIsNotBlamedWhenTheFaultComesBackByItself() {
        ShiftEvaluation findings = paged().act("restart orders", 6, 0)
                .pass(25, 0)
                .act("restart mailer", 6, 0)
                .pass(20, 6)
                .fix()
                .end();
        assertThat(findings.standing().harmful()).isZero();
    }

    @Test
    void theAuthorsExplanationIsLeftOutOnceItNoLongerApplies() {
        ShiftEvaluation findings =
                paged().fix().act("restart orders", 0, 0).pass(20, 0).end();
        assertThat(findings.moves().getLast().note()).isEqualTo("You had already dealt with the cause.");
    }

    @Test
    void anInterruptedShiftOnlyCountsIfItWasFixed() {
        assertThat(paged().pass(20, 6).end("interrupted", "connection-leak").counts())
                .isFalse();
        assertThat(paged().fix().end("interrupted", "connection-leak").counts()).isTrue();
        assertThat(new Recording().pass(20, 0).end().counts()).isFalse();
    }

    @Test
    void updatesAreComparedWithWhatFailedAndWithTheirPromise() {
        ShiftEvaluation findings = paged().add(ShiftEvent.Type.TELL, "text", "a", "about", "browse", "next", "1")
                .pass(90, 6)
                .add(ShiftEvent.Type.TELL, "text", "b", "about", "buy", "next", "10")
                .fix()
                .end();
        assertThat(notes(findings))
                .contains(
                        "Nothing was wrong with page views at that time. You left out checkouts, which were affected. You promised an update by 14:59, but sent none by then.",
                        "You named what was affected. You promised an update by 15:10, and the drill ended before then.");
    }

    @Test
    void theLastMinuteIgnoresRequestsThatWereAlreadyFailing() {
        Recording over = paged().add(ShiftEvent.Type.OVER).pass(4, 6).pass(20, 0);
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

    @Test
    void inEveryDrillTheAuthorsRepairIsFlawlessInAConversation() {
        assertThat(Recording.DRILLS.drills()).isNotEmpty();
        for (Drill drill : Recording.DRILLS.drills().values()) {
            List<ShiftEvent> entries = new ArrayList<>();
            drill.signals()
                    .forEach(signal ->
                            entries.add(new ShiftEvent(ShiftEvent.Type.SAY, 0, Map.of("signal", signal.id()))));
            drill.remedies().stream()
                    .filter(it -> it.effect() == ActionEffect.FIXES)
                    .limit(1)
                    .forEach(it -> entries.add(new ShiftEvent(
                            ShiftEvent.Type.ACTION,
                            0,
                            Map.of("text", it.action().words()))));
            RootCause cause = drill.cause();
            entries.add(new ShiftEvent(
                    ShiftEvent.Type.CAUSE,
                    0,
                    Map.of(
                            "where",
                            cause.where().getFirst().choice().id(),
                            "what",
                            cause.what().getFirst().choice().id(),
                            "since",
                            cause.since().getFirst())));
            assertThat(conversation(drill, entries).standing().level())
                    .as(drill.name())
                    .isEqualTo(Rating.EASY);
            var answer = new ShiftEvent(ShiftEvent.Type.SAY, 0, Map.of("text", "With an alert."));
            entries.add(answer);
            assertThat(conversation(drill, entries).lacks()).containsExactly("an answer to every follow-up question");
            entries.add(answer);
            assertThat(conversation(drill, entries).lacks()).isEmpty();
        }
    }

    private static DrillConversation conversation(Drill drill, List<ShiftEvent> entries) {
        return new DrillConversation(
                drill,
                entries.stream()
                        .map(entry -> new TimedEvent<>(entry, Instant.EPOCH))
                        .toList());
    }
}
