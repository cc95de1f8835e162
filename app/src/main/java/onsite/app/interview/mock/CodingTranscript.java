package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.interview.mock.ConversationLine.Role;
import onsite.app.platform.rounds.CandidateTestChecker;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.coach.mock.CodingEvidence.Tested;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.exercise.interview.RoundType;
import onsite.rubrics.Answer;

/// The lines of an [InterviewConversation] about a coding problem.
///
/// @param onward the sentence that leads on from this problem
record CodingTranscript(Problem problem, RoundExerciseState item, MockSessionService sessions, String onward) {
    /// The interviewer's opening question for each stage of a coding interview.
    private static final List<String> STAGES = List.of(
            "Take a minute to read the problem. What would you like to know first?",
            "How would you solve it? You can start with brute force.",
            "Okay, go ahead and code it.",
            "How would you test it?",
            "What's the time and space complexity?");

    private static final String BUG =
            "This code has a bug. Find it, explain it, and fix it. What would you like to know first?";

    private static final String PER_CALL = "What's the time per call, and how much space do you use?";
    private static final String PASSES = "Nice, that passes all the tests.";
    private static final String WORKS = "That solves the problem as stated.";

    /// The stage in which the candidate writes code.
    static final int CODE = 2;

    /// The last stage.
    static final int COMPLEXITY = STAGES.size() - 1;

    /// Unsorted, except for the lines of one event.
    List<ConversationLine> lines() {

        boolean coding = item.plan().type() == RoundType.CODING;
        List<ConversationLine> lines = new ArrayList<>();
        lines.add(ConversationLine.scripted(0, "opening", coding ? STAGES.getFirst() : BUG)
                .aside());

        int solved = solved();
        item.approaches().forEach(each -> lines.addAll(approach(each, solved)));
        lines.addAll(reactions().transcript().lines(message -> reactions().reaction(message, onward)));
        lines.addAll(tests(new CandidateTestChecker(problem, item, sessions.scores()::judgement)));
        item.submissions()
                .forEach(sent -> sessions.scores()
                        .judgement(sent.id())
                        .flatMap(judgement -> verdict(sent, judgement))
                        .ifPresent(lines::add));
        if (coding) {
            stage().ifPresent(lines::add);
        }
        item.complexity().ifPresent(costs -> lines.addAll(complexity(costs)));
        return lines;
    }

    private ScriptedInterviewerReplies reactions() {
        return new ScriptedInterviewerReplies(problem, item);
    }

    private Optional<ConversationLine> verdict(RoundExerciseState.Sent sent, Judgement judgement) {
        String id = "on-" + sent.seq();
        return judgement.verdict() == Verdict.ACCEPTED
                ? Optional.of(ConversationLine.scripted(sent.seq(), id, passes(sent, judgement)))
                : reactions()
                        .failure(judgement)
                        .map(text ->
                                ConversationLine.scripted(sent.seq(), id, text).as(Role.FAILURE));
    }

    /// The sequence number of the first accepted submission; `Integer.MAX_VALUE` if there's none.
    private int solved() {
        return item.submissions().stream()
                .filter(sent -> sessions.scores()
                        .judgement(sent.id())
                        .filter(each -> each.verdict() == Verdict.ACCEPTED)
                        .isPresent())
                .mapToInt(RoundExerciseState.Sent::seq)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    private String passes(RoundExerciseState.Sent sent, Judgement judgement) {
        Optional<String> followUp = judgement.followUp().map(Judgement.FollowUp::question);
        if (item.approaches().stream().noneMatch(each -> each.seq() < sent.seq() && item.isClear(each))) {
            return (followUp.isPresent() ? WORKS : PASSES)
                    + " But I still don't know how it works, and I need to. Walk me through it.";
        }
        if (followUp.isPresent()) {
            return WORKS + " Here's a follow-up: " + followUp.get();
        }
        return PASSES + (item.plan().type() == RoundType.CODING ? "" : " " + onward);
    }

    /// The current stage's opening question, unless it's redundant: the reply to an approach already says whether
    /// to start coding, and the last stage begins just after the verdict, so its question may already be answered.
    private Optional<ConversationLine> stage() {
        boolean answered = item.stage() <= CODE
                ? !item.approaches().isEmpty()
                : item.complexitySeq() > 0 && item.complexitySeq() + 1 == item.stageSeq();
        if (item.stage() == 0 || item.stage() >= STAGES.size() || answered) {
            return Optional.empty();
        }
        String asks = STAGES.get(item.stage() == CODE ? 1 : item.stage());
        boolean perCall = item.stage() == COMPLEXITY && reactions().goal().perCall();
        return Optional.of(ConversationLine.scripted(item.stageSeq(), "stage", perCall ? PER_CALL : asks)
                .aside());
    }

    private List<ConversationLine> approach(RoundExerciseState.Approach approach, int solved) {
        int seq = approach.seq();
        String reaction = seq < solved
                ? reactions().doubt(approach).orElse(STAGES.get(CODE))
                : item.isClear(approach)
                        ? "Thanks for walking me through it."
                        : "I don't follow. What does your code do, step by step?";
        boolean last = approach.equals(item.approaches().getLast());
        String said = (approach.text() + "\n" + ScriptedInterviewerReplies.costs(approach.costs())).strip();
        return List.of(
                ConversationLine.candidate(seq, said.isEmpty() ? "…" : said),
                ConversationLine.scripted(
                        seq,
                        last ? "approach-reply" : "reply-" + seq,
                        reactions().transcript().reply(seq, approach.text(), reaction)));
    }

    private static List<ConversationLine> tests(CandidateTestChecker tests) {
        List<ConversationLine> lines = new ArrayList<>();
        for (RoundExerciseState.OwnTest test : tests.item().tests()) {
            int run = tests.item().runs().stream()
                    .map(RoundExerciseState.Sent::seq)
                    .filter(seq -> seq > test.seq())
                    .filter(seq -> tests.of(test, seq) != Tested.NOT_RUN)
                    .findFirst()
                    .orElse(test.seq());
            Tested tested = tests.of(test, run);
            String id = "test-" + test.seq();
            if (tested == Tested.EXAMPLE) {
                String asks = "That's my example. Can you find an input that breaks your code?";
                lines.add(ConversationLine.scripted(test.seq(), id, asks).aside());
            } else if (tested == Tested.WRONG) {
                String asks = "You expected " + test.expected() + " for your test. Are you sure?";
                lines.add(ConversationLine.interviewer(run, id, asks).aside());
            }
        }
        return lines;
    }

    /// Once the code works and the candidate has stated its complexity, the interviewer asks a follow-up.
    private List<ConversationLine> complexity(RoundExerciseState.Costs costs) {
        int seq = item.complexitySeq();
        String followUp = problem.interview().followUps().stream()
                .findFirst()
                .map(next -> Answer.FOLLOW_UP + next.question())
                .orElse(onward);
        String stated = "My code takes " + ScriptedInterviewerReplies.costs(costs);
        String reply = sessions.accepted(item)
                .filter(code -> code.at().compareTo(item.at(seq)) <= 0)
                .map(code -> reactions().doubt(costs, code).orElse("Thanks. " + followUp))
                .orElse("Okay. Let's see whether it passes the tests.");
        return List.of(
                ConversationLine.candidate(seq, stated).withId("restated").aside(),
                ConversationLine.scripted(seq, "follow-up", reply).aside());
    }
}
