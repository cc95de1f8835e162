package onsite.app.assisted;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.assisted.AssistedStep.Event;
import onsite.app.store.SubmissionId;
import onsite.app.text.RecordJson;
import onsite.codebase.assisted.AssistedCatalog;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.Proposal;
import onsite.codebase.assisted.TestRun;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the debrief says about rounds whose steps and times are given.
final class ProposalDecisionTest {
    private static final AssistedCatalog CONTENT = AssistedCatalog.read(TestContent.ALL);

    private final List<AssistedStep> steps = new ArrayList<>();
    private AssistedExercise exercise = CONTENT.find(new Slug("seats")).orElseThrow();
    private SortedMap<String, String> files = exercise.starter();
    private Instant now = Instant.EPOCH;

    private void add(Event event, Map<String, String> fields) {
        steps.add(new AssistedStep(steps.size(), event, fields, now, 1, files));
    }

    private Proposal decide(String title, int seconds, Event event, String line) {
        if (steps.isEmpty()) {
            add(Event.BEGAN, Map.of());
        }
        Proposal proposal = exercise.proposals().stream()
                .filter(each -> each.title().equals(title))
                .findFirst()
                .orElseThrow();
        String offer = String.valueOf(steps.size());
        add(Event.PROPOSED, Map.of("id", proposal.id()));
        now = now.plusSeconds(seconds);
        files = event == Event.APPLIED ? proposal.applyTo(files) : files;
        add(event, Map.of("offer", offer, "line", line));
        return proposal;
    }

    private AssistedRound round() {
        return new AssistedRound(exercise, SubmissionId.next(now, new Random(1)), steps);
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
        Proposal wrong = decide("Record the purchase once", 60, Event.APPLIED, "");
        decide("Test a declined card", 60, Event.APPLIED, "");
        var result = new TestRun.Result(TestRun.Source.OWN, failed, false, "", "");
        var run = new TestRun(List.of(result), Optional.empty(), List.of());
        add(Event.TESTED, Map.of("json", RecordJson.write(run)));

        assertThat(decisions(wrong.id()).getFirst().why()).contains(words);
    }

    @Test
    void theRowsCountRightAndSayWhatWentWell() {
        decide("Ignore holds that have run out", 1, Event.APPLIED, "");
        String failing = exercise.hiddenTests(1).getFirst();
        List<TestRun.Result> results = Stream.concat(
                        exercise.visibleTests(1).stream(), exercise.hiddenTests(1).stream())
                .map(it -> new TestRun.Result(TestRun.Source.HIDDEN, it, !it.equals(failing), "", ""))
                .toList();
        var last = new TestRun(results, Optional.empty(), List.of());
        var replay = new HiddenTestReplay(List.of(), last, results.subList(0, 2), List.of());
        var rows = new AssistedDebrief(round(), replay, decisions()).rows();

        assertThat(rows.getFirst().measured()).contains("but a hidden one fails");
        assertThat(rows.get(3).measured()).contains("less than a second per changed line");
        assertThat(rows.get(3).value()).isEqualTo("0 of 2");
    }

    /// Of a round in which the first stage's tests pass, and both answers are missing.
    private AssistedDebrief afterTheFirstStage() {
        add(Event.EDITED, Map.of());
        List<TestRun.Result> results = Stream.concat(
                        exercise.visibleTests(1).stream(), exercise.hiddenTests(1).stream())
                .map(it -> new TestRun.Result(TestRun.Source.HIDDEN, it, true, "", ""))
                .toList();
        var last = new TestRun(results, Optional.empty(), List.of());
        var change = new HiddenTestReplay.Change(0, 0, true, List.of(), List.of(), List.of());
        var replay = new HiddenTestReplay(List.of(change), last, results.subList(0, 2), List.of());
        return new AssistedDebrief(round(), replay, ProposalDecision.all(round(), replay));
    }

    @Test
    void whoOpensNoProposalEarnsNoPointsForJudgingThem() {
        AssistedDebrief debrief = afterTheFirstStage();

        assertThat(debrief.rows().get(3).value()).isEqualTo("Not scored");
        assertThat(debrief.points()).isEqualTo(5);
        assertThat(debrief.shared().why()).isEqualTo("You earned 4 of 16 points, scaled to 20.");
        assertThat(debrief.lacks()).containsExactly("showing that you can judge a proposal");
    }

    @ParameterizedTest
    @CsvSource({
        "Test a declined card, APPLIED, Not scored",
        "Record the purchase once, DISCARDED, Not scored",
        "Ignore holds that have run out, DISCARDED, 0 of 2",
        "Ignore holds that have run out, APPLIED, 2 of 2"
    })
    void onlyAGoodOrBadDecisionPutsPointsAtStake(String title, Event event, String value) {
        decide(title, 60, event, "");

        assertThat(afterTheFirstStage().rows().get(3).value()).isEqualTo(value);
    }

    @Test
    void fullPointsTakeTwoGoodDecisions() {
        Proposal wrong = exercise.proposals().stream()
                .filter(it -> !it.isRight())
                .findFirst()
                .orElseThrow();
        decide(wrong.title(), 60, Event.DISCARDED, wrong.lines().getFirst());
        decide("Ignore holds that have run out", 60, Event.APPLIED, "");

        AssistedDebrief debrief = afterTheFirstStage();
        assertThat(debrief.rows().get(3).value()).isEqualTo("4 of 4");
        assertThat(debrief.points()).isEqualTo(8);
        assertThat(debrief.lacks()).isEmpty();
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
        decide("Test a declined card", 60, Event.APPLIED, "");
        decide("Ignore holds that have run out", 1, Event.APPLIED, "");
        var result = new TestRun.Result(source, name, true, "", "");
        var run = new TestRun(List.of(result), Optional.empty(), List.of());
        add(Event.TESTED, Map.of("json", RecordJson.write(run)));

        assertThat(decisions().getLast().countsAsUnread()).isEqualTo(hasty);
    }

    @Test
    void discardingARightProposalRulesOutAStrongYes() {
        decide("Ignore holds that have run out", 1, Event.DISCARDED, "");
        var last = new TestRun(List.of(), Optional.empty(), List.of());
        var replay = new HiddenTestReplay(List.of(), last, List.of(), List.of());

        assertThat(new AssistedDebrief(round(), replay, decisions()).lacks())
                .containsExactly("recognizing the right proposals");
    }

    @Test
    void undoingBreaksNothingAndLongListsAreCut() {
        List<String> fixed = List.of("a", "b", "c", "d", "e");
        var change = new HiddenTestReplay.Change(0, 1, true, List.of("f"), fixed, List.of("f"));

        assertThat(AssistedDebrief.effect(change, true))
                .isEqualTo("Fixed “a”, “b”, “c”, and 2 more. Without it, these fail: “f”.");
    }

    @Test
    void hasteIsReportedAsMeasured() {
        decide("Record the purchase once", 3, Event.APPLIED, "");

        ProposalDecision decision = decisions().getFirst();
        assertThat(decision.words()).isEqualTo("applied it quickly");
        assertThat(decision.why()).endsWith("You took 3 seconds for 5 changed lines.");
    }

    @ParameterizedTest
    @CsvSource({"self._days[customer].append(day), false", "class Usage:, true", "'', true"})
    void linesAreKnownOnlyFromAProposalThatWasCaught(String clicked, boolean hasty) {
        exercise = CONTENT.find(new Slug("invoices")).orElseThrow();
        files = exercise.solved(2);
        decide("Use running totals and binary search", 30, Event.DISCARDED, clicked);
        decide("Keep a total for each customer and day", 10, Event.APPLIED, "");

        assertThat(decisions().getFirst().blamed()).isNotEmpty();
        assertThat(decisions().getLast().blamed()).isEmpty();
        assertThat(decisions().getLast().countsAsUnread()).isEqualTo(hasty);
    }
}
