package onsite.migrations.rounds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.SaidLine;
import onsite.migrations.advice.Answer;
import onsite.migrations.json.Journal;
import onsite.migrations.rounds.CodingEvidence.Attempt;

/// Rebuilds the conversation about a coding problem in a round of an earlier version, which didn't store its words.
///
/// @param onward the sentence that leads on from this problem
record OldCodingTranscript(Problem problem, Brief brief, OldItem item, OldRound round, Journal journal, String onward) {
    /// The interviewer's opening question for each stage of a coding interview.
    private static final List<String> STAGES = List.of(
            "Take a minute to read the problem. What would you like to know first?",
            "How would you solve it? You can start with brute force.",
            "Okay, go ahead and code it.",
            "How would you test it?",
            "What's the time and space complexity?");

    private static final String PER_CALL = "What's the time per call, and how much space do you use?";
    private static final String PASSES = "Nice, that passes all the tests.";
    private static final String WORKS = "That solves the problem as stated.";

    /// The stage in which the candidate writes code.
    private static final int CODE = 2;

    /// The last stage.
    private static final int COMPLEXITY = STAGES.size() - 1;

    /// Unsorted, except for the lines of one event.
    List<SaidLine> lines() {

        boolean coding = item.type() == RoundType.CODING;
        List<SaidLine> lines = new ArrayList<>();

        int solved = solved();
        item.approaches.stream()
                .filter(each -> item.spoken(each.seq()).isEmpty())
                .forEach(each -> lines.addAll(approach(each, solved)));
        lines.addAll(reactions().transcript().lines(message -> reactions().reaction(message, onward)));

        item.submissions.forEach(sent -> OldVerdict.of(journal, sent.id())
                .flatMap(judgement -> verdict(sent, judgement))
                .ifPresent(lines::add));
        if (coding) {
            stage().ifPresent(lines::add);
        }
        if (item.spoken(item.complexitySeq - 1).isEmpty()) {
            item.complexity.ifPresent(costs -> lines.addAll(complexity(costs)));
        }
        return lines;
    }

    private OldReplies reactions() {
        return new OldReplies(problem, brief, item, round);
    }

    private Optional<SaidLine> verdict(OldItem.Sent sent, OldVerdict judgement) {
        String id = "on-" + sent.seq();
        return judgement.verdict() == Verdict.ACCEPTED
                ? Optional.of(OldLines.scripted(sent.seq(), id, passes(sent, judgement)))
                : reactions().failure(judgement).map(text -> OldLines.scripted(sent.seq(), id, text));
    }

    /// The sequence number of the first accepted submission; `Integer.MAX_VALUE` if there's none.
    private int solved() {
        return item.submissions.stream()
                .filter(sent -> OldVerdict.of(journal, sent.id())
                        .filter(each -> each.verdict() == Verdict.ACCEPTED)
                        .isPresent())
                .mapToInt(OldItem.Sent::seq)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    private String passes(OldItem.Sent sent, OldVerdict judgement) {
        Optional<String> followUp = judgement.followUp().map(Judgement.FollowUp::question);
        if (item.approaches.stream()
                .noneMatch(each -> each.seq() < sent.seq() && ApproachWords.isClear(round, item, each))) {
            return (followUp.isPresent() ? WORKS : PASSES)
                    + " But I still don't know how it works, and I need to. Walk me through it.";
        }
        if (followUp.isPresent()) {
            return WORKS + " Here's a follow-up: " + followUp.get();
        }
        return PASSES + (item.type() == RoundType.CODING ? "" : " " + onward);
    }

    /// The current stage's opening question, unless it's redundant: the reply to an approach already says whether
    /// to start coding, and the last stage begins just after the verdict, so its question may already be answered.
    private Optional<SaidLine> stage() {
        boolean answered = item.stage <= CODE
                ? !item.approaches.isEmpty()
                : item.complexitySeq > 0 && item.complexitySeq + 1 == item.stageSeq;
        if (item.stage == 0 || item.stage >= STAGES.size() || answered) {
            return Optional.empty();
        }
        String asks = STAGES.get(item.stage == CODE ? 1 : item.stage);
        boolean perCall = item.stage == COMPLEXITY && reactions().goal().perCall();
        return Optional.of(OldLines.scripted(item.stageSeq, "stage", perCall ? PER_CALL : asks)
                .asAside());
    }

    private List<SaidLine> approach(OldItem.Approach approach, int solved) {
        int seq = approach.seq();
        String reaction = seq < solved
                ? reactions().doubt(approach).orElse(STAGES.get(CODE))
                : ApproachWords.isClear(round, item, approach)
                        ? "Thanks for walking me through it."
                        : "I don't follow. What does your code do, step by step?";
        boolean last = approach.equals(item.approaches.getLast());
        String said = (approach.text() + "\n" + approach.costs().sentence()).strip();
        return List.of(
                OldLines.candidate(seq, said.isEmpty() ? "…" : said),
                OldLines.scripted(
                        seq,
                        last ? "approach-reply" : "reply-" + seq,
                        reactions().transcript().reply(seq, approach.text(), reaction)));
    }

    /// Once the code works and the candidate has stated its complexity, the interviewer asks a follow-up.
    private List<SaidLine> complexity(Costs costs) {
        int seq = item.complexitySeq;
        String followUp = problem.interview().followUps().stream()
                .findFirst()
                .map(next -> Answer.FOLLOW_UP + next.question())
                .orElse(onward);
        String stated = "My code takes " + costs.sentence();
        String reply = new CodingPoints(journal, round, item, problem)
                .attempts().reversed().stream()
                        .filter(Attempt::accepted)
                        .findFirst()
                        .filter(code -> code.at().compareTo(item.at(seq)) <= 0)
                        .map(code -> reactions().doubt(costs, code).orElse("Thanks. " + followUp))
                        .orElse("Okay. Let's see whether it passes the tests.");
        SaidLine asked = OldLines.scripted(seq, "follow-up", reply);
        boolean isAnswered = item.asked.stream().anyMatch(each -> each.intent() == Intent.FOLLOW_UP);
        return List.of(OldLines.candidate(seq, "restated", stated).asAside(), isAnswered ? asked : asked.asAside());
    }
}
