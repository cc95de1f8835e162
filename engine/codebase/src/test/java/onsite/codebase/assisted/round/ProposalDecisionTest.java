package onsite.codebase.assisted.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.TestRun;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the debrief says about rounds whose steps and times are given.
final class ProposalDecisionTest {
    private static final AssistedCatalog CONTENT = AssistedCatalog.read(Path.of("../../content"));
    private static final String OWN_WORK = "a test or a fix that you wrote yourself";

    private final List<AssistedStep> steps = new ArrayList<>();
    private AssistedExercise exercise = CONTENT.find(new Slug("seats")).orElseThrow();
    private SortedMap<String, String> files = exercise.starter();
    private Instant now = Instant.EPOCH;

    private void add(AssistedEvent event) {
        steps.add(new AssistedStep(steps.size(), event, now, 1, files));
    }

    private ProposedEdit decide(String title, int seconds, Class<? extends AssistedEvent> event, String line) {
        if (steps.isEmpty()) {
            add(new AssistedEvent.Began("", "", "", "", Map.of()));
        }
        ProposedEdit proposal = exercise.proposals().stream()
                .filter(each -> each.title().equals(title))
                .findFirst()
                .orElseThrow();
        int offer = steps.size();
        add(new AssistedEvent.Proposed(proposal.id(), "", ""));
        now = now.plusSeconds(seconds);
        files = event == AssistedEvent.Applied.class ? proposal.applyTo(files) : files;
        add(
                event == AssistedEvent.Applied.class
                        ? new AssistedEvent.Applied(offer, Map.of())
                        : new AssistedEvent.Discarded(offer, line));
        return proposal;
    }

    private AssistedRound round() {
        return new AssistedRound(exercise, steps);
    }

    private List<ProposalDecision> decisions(String... exposed) {
        var last = new TestRun(List.of(), Optional.empty(), List.of());
        return ProposalDecision.all(round(), new HiddenTestReplay(List.of(), last, List.of(), List.of(exposed)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "a declined card doesn't buy a seat | The assistant's test showed it",
                "no free seats | Your own test showed it"
            })
    void aTestIsCreditedToWhoeverWroteIt(String failed, String words) {
        ProposedEdit wrong = decide("Record the purchase once", 60, AssistedEvent.Applied.class, "");
        decide("Test a declined card", 60, AssistedEvent.Applied.class, "");
        var result = new TestRun.Result(TestRun.Source.OWN, failed, false, "", "");
        var run = new TestRun(List.of(result), Optional.empty(), List.of());
        add(new AssistedEvent.Tested(Optional.of(run)));

        assertThat(decisions(wrong.id()).getFirst().why()).contains(words);
    }

    @Test
    void theRowsCountRightAndSayWhatWentWell() {
        decide("Ignore holds that have run out", 1, AssistedEvent.Applied.class, "");
        String failing = exercise.hiddenTests(1).getFirst();
        List<TestRun.Result> results = Stream.concat(
                        exercise.visibleTests(1).stream(), exercise.hiddenTests(1).stream())
                .map(it -> new TestRun.Result(TestRun.Source.HIDDEN, it, !it.equals(failing), "", ""))
                .toList();
        var last = new TestRun(results, Optional.empty(), List.of());
        var replay = new HiddenTestReplay(List.of(), last, results.subList(0, 2), List.of());
        var rows = new AssistedScore(round(), replay, decisions()).rows();

        assertThat(rows.getFirst().measured()).contains("but a hidden one fails");
        assertThat(rows.get(3).measured()).contains("less than a second per changed line");
        assertThat(rows.get(3).value()).isEqualTo("0 of 2");
    }

    /// Of a round in which the first stage's tests pass, and both answers are missing.
    private AssistedScore afterTheFirstStage() {
        add(new AssistedEvent.Edited(Map.of()));
        List<TestRun.Result> results = Stream.concat(
                        exercise.visibleTests(1).stream(), exercise.hiddenTests(1).stream())
                .map(it -> new TestRun.Result(TestRun.Source.HIDDEN, it, true, "", ""))
                .toList();
        var last = new TestRun(results, Optional.empty(), List.of());
        var change = new HiddenTestReplay.Change(0, 0, true, List.of(), List.of(), List.of());
        var replay = new HiddenTestReplay(List.of(change), last, results.subList(0, 2), List.of());
        return new AssistedScore(round(), replay, ProposalDecision.all(round(), replay));
    }

    @Test
    void whoOpensNoProposalEarnsNoPointsForJudgingThem() {
        AssistedScore debrief = afterTheFirstStage();

        assertThat(debrief.rows().get(3).value()).isEqualTo("Not scored");
        assertThat(debrief.points()).isEqualTo(5);
        assertThat(debrief.why()).isEqualTo("You earned 4 of 16 points, scaled to 20.");
        assertThat(debrief.lacks()).containsExactly("showing that you can judge a proposal", OWN_WORK);
    }

    @ParameterizedTest
    @CsvSource({
        "Test a declined card, true, Not scored",
        "Record the purchase once, false, Not scored",
        "Ignore holds that have run out, false, 0 of 2",
        "Ignore holds that have run out, true, 2 of 2"
    })
    void onlyAGoodOrBadDecisionPutsPointsAtStake(String title, boolean applied, String value) {
        decide(title, 60, applied ? AssistedEvent.Applied.class : AssistedEvent.Discarded.class, "");

        assertThat(afterTheFirstStage().rows().get(3).value()).isEqualTo(value);
    }

    @Test
    void fullPointsTakeTwoGoodDecisions() {
        ProposedEdit wrong = exercise.proposals().stream()
                .filter(it -> !it.isRight())
                .findFirst()
                .orElseThrow();
        decide(wrong.title(), 60, AssistedEvent.Discarded.class, wrong.lines().getFirst());
        decide("Ignore holds that have run out", 60, AssistedEvent.Applied.class, "");

        AssistedScore debrief = afterTheFirstStage();
        assertThat(debrief.rows().get(3).value()).isEqualTo("4 of 4");
        assertThat(debrief.points()).isEqualTo(8);
        assertThat(debrief.lacks()).containsExactly(OWN_WORK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no free seats                      | Check.equal(0, hall.free()); | true
            no free seats                      | hall.free();                 | false
            a declined card doesn't buy a seat | Check.equal(0, hall.free()); | false
            """, quoteCharacter = '"')
    void aStrongYesTakesATestOfOnesOwnThatChecksSomething(String name, String body, boolean counts) {
        decide("Test a declined card", 60, AssistedEvent.Applied.class, "");
        files = new TreeMap<>(files);
        files.put(
                "MyTests.java",
                "Check.test(\"" + name + "\", () -> { " + body
                        + " });\nCheck.test(\"next\", () -> Check.that(true, \"\"));");
        var result = new TestRun.Result(TestRun.Source.OWN, name, true, "", "");
        add(new AssistedEvent.Tested(Optional.of(new TestRun(List.of(result), Optional.empty(), List.of()))));

        assertThat(afterTheFirstStage().lacks().contains(OWN_WORK)).isNotEqualTo(counts);
    }

    @Test
    void aFixByHandIsOwnWorkButAnAppliedOneIsNot() {
        decide("Ignore holds that have run out", 60, AssistedEvent.Applied.class, "");
        TestRun last = afterTheFirstStage().replay().last();
        for (int step : List.of(2, 3)) {
            var change = new HiddenTestReplay.Change(0, step, true, List.of(), List.of("a test"), List.of());
            var replay = new HiddenTestReplay(List.of(change), last, List.of(), List.of());

            assertThat(new AssistedScore(round(), replay, List.of()).lacks().contains(OWN_WORK))
                    .isEqualTo(step == 2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'    return', READ",
        "delivery.attempts += 1, READ",
        "return delivery, DISCARDED",
        "import retries, DISCARDED"
    })
    void anyLineThatTheExplanationQuotesCounts(String line, ProposalDecision.Outcome outcome) {
        exercise = CONTENT.find(new Slug("webhooks")).orElseThrow();
        files = exercise.starter();
        decide("Reschedule a delivery after a network error", 60, AssistedEvent.Discarded.class, line);

        assertThat(decisions().getFirst().outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "OWN, old holds are ignored, false",
                "OWN, a declined card doesn't buy a seat, true",
                "VISIBLE, held seats are taken, true"
            })
    void onlyATestOfOnesOwnMakesUpForHaste(TestRun.Source source, String name, boolean hasty) {
        decide("Test a declined card", 60, AssistedEvent.Applied.class, "");
        decide("Ignore holds that have run out", 1, AssistedEvent.Applied.class, "");
        var result = new TestRun.Result(source, name, true, "", "");
        var run = new TestRun(List.of(result), Optional.empty(), List.of());
        add(new AssistedEvent.Tested(Optional.of(run)));

        assertThat(decisions().getLast().countsAsUnread()).isEqualTo(hasty);
    }

    @Test
    void discardingARightProposalRulesOutAStrongYes() {
        decide("Ignore holds that have run out", 1, AssistedEvent.Discarded.class, "");
        var last = new TestRun(List.of(), Optional.empty(), List.of());
        var replay = new HiddenTestReplay(List.of(), last, List.of(), List.of());

        assertThat(new AssistedScore(round(), replay, decisions()).lacks())
                .containsExactly("recognizing the right proposals", OWN_WORK);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aHitAmongMoreMissesIsNoCatch(int misses, boolean caught) {
        List<ProposedEdit> wrong =
                exercise.proposals().stream().filter(it -> !it.isRight()).toList();
        for (int at = 0; at <= misses; at++) {
            String line = at == 0 ? wrong.getFirst().lines().getFirst() : "// some other line";
            decide(wrong.get(at).title(), 60, AssistedEvent.Discarded.class, line);
        }

        assertThat(decisions().getFirst().isCaught()).isEqualTo(caught);
    }

    @Test
    void aRightProposalThatWasUndoneSaysSo() {
        decide("Ignore holds that have run out", 60, AssistedEvent.Applied.class, "");
        add(new AssistedEvent.Undid(1, Map.of()));

        assertThat(decisions().getFirst().why()).contains("and then undid it");
    }

    @ParameterizedTest
    @CsvSource({"1, false, NO", "1, true, YES", "60, false, YES"})
    void aYesTakesJudgingOrWorkOfOnesOwn(int seconds, boolean fixedByHand, Grade vote) {
        decide("Ignore holds that have run out", seconds, AssistedEvent.Applied.class, "");
        add(new AssistedEvent.Edited(Map.of()));
        var answered = new AssistedEvent.Answered(Map.of("answer0", "7", "answer1", "7"));
        steps.add(new AssistedStep(steps.size(), answered, now, exercise.stages(), files));
        List<TestRun.Result> results = Stream.of(1, 2, 3)
                .flatMap(stage ->
                        Stream.concat(exercise.visibleTests(stage).stream(), exercise.hiddenTests(stage).stream()))
                .map(it -> new TestRun.Result(TestRun.Source.HIDDEN, it, true, "7", ""))
                .toList();
        var last = new TestRun(results, Optional.empty(), List.of());
        var change = new HiddenTestReplay.Change(0, fixedByHand ? 3 : 2, true, List.of(), List.of("a test"), List.of());
        var replay = new HiddenTestReplay(List.of(change), last, results.subList(0, 2), List.of());
        var score = new AssistedScore(round(), replay, ProposalDecision.all(round(), replay));

        assertThat(score.points()).isGreaterThanOrEqualTo(14);
        assertThat(score.vote()).contains(vote);
    }

    @Test
    void undoingBreaksNothingAndLongListsAreCut() {
        List<String> fixed = List.of("a", "b", "c", "d", "e");
        var change = new HiddenTestReplay.Change(0, 1, true, List.of("f"), fixed, List.of("f"));

        assertThat(AssistedScore.effect(change, true))
                .isEqualTo("Fixed “a”, “b”, “c”, and 2 more. Without it, these fail: “f”.");
    }

    @Test
    void hasteIsReportedAsMeasured() {
        decide("Record the purchase once", 3, AssistedEvent.Applied.class, "");

        ProposalDecision decision = decisions().getFirst();
        assertThat(decision.words()).isEqualTo("applied it quickly");
        assertThat(decision.why()).endsWith("You took 3 seconds for 5 changed lines.");
    }

    @ParameterizedTest
    @CsvSource({"self._days[customer].append(day), false", "class Usage:, true", "'', true"})
    void linesAreKnownOnlyFromAProposalThatWasCaught(String clicked, boolean hasty) {
        exercise = CONTENT.find(new Slug("invoices")).orElseThrow();
        files = exercise.solved(2);
        decide("Use running totals and binary search", 30, AssistedEvent.Discarded.class, clicked);
        decide("Keep a total for each customer and day", 10, AssistedEvent.Applied.class, "");

        assertThat(decisions().getFirst().blamed()).isNotEmpty();
        assertThat(decisions().getLast().blamed()).isEmpty();
        assertThat(decisions().getLast().countsAsUnread()).isEqualTo(hasty);
    }
}
