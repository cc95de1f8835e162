package onsite.migrations.rounds;

import java.util.Optional;
import onsite.catalog.InputNotation;
import onsite.coach.mock.BigO;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.migrations.rounds.CodingEvidence.Attempt;
import onsite.migrations.rounds.OldItem.Approach;

/// The words with which earlier versions replied to an approach, a failed submission or a stated complexity.
record OldReplies(Problem problem, Brief brief, OldItem item, OldRound round) {
    private static final int INPUT_MAX = 80;

    OldMessageTranscript transcript() {
        return new OldMessageTranscript(brief, item, round);
    }

    /// The reaction to a message that gets no probe; empty for a question.
    ///
    /// @param onward the sentence that leads on from this problem
    String reaction(OldItem.Asked said, String onward) {
        return switch (said.intent()) {
            case QUESTION -> "";
            case STUCK -> transcript().offer(said.seq());
            case GIVING_UP ->
                "That's okay. You can stop here whenever you like."
                        + (transcript().hasHint(said.seq()) ? " Would you like a hint first?" : "");
            case ASIDE, ANSWER, APPROACH -> "Go on.";
            case REMARK -> "Okay. Show me in code.";
            case DIAGNOSIS -> "Okay. Change your code, and let's see if that fixes it.";
            case EXPLANATION ->
                item.type() == RoundType.CODING
                        ? "Thanks. Now pick the time and space complexity below."
                        : "Thanks. " + onward;
            case FOLLOW_UP -> "Thanks. We'll compare notes afterward. " + onward;
        };
    }

    /// The interviewer's challenge to an approach or its stated complexity; empty if the candidate can start coding.
    Optional<String> doubt(Approach approach) {
        if (approach.text().isBlank()) {
            return Optional.of("I didn't hear a plan. How would you solve it by brute force?");
        }
        if (!ApproachWords.isClear(round, item, approach)) {
            return Optional.of("I don't follow. What does your code do, step by step?");
        }
        return ComplexityClass.of(approach.costs().time())
                .map(this::doubt)
                .orElse(Optional.of("Okay. What's the time complexity of that?" + size()));
    }

    private Optional<String> doubt(ComplexityClass stated) {
        ComplexityClass expected = problem.complexity().time();
        ComplexityClass total = goal().read(stated);
        if (total.compareTo(expected) < 0) {
            return Optional.of("Are you sure that's " + BigO.of(stated) + "? Count the steps again." + size());
        }
        if (total.compareTo(expected) <= 0) {
            return Optional.empty();
        }
        return Optional.of("That's " + goal().words(total) + ". Can you do better?" + size());
    }

    /// Feedback on a failed submission. Empty if it was accepted, or on a judge error.
    Optional<String> failure(OldVerdict judgement) {
        String line = judgement.text("/failure/line").map(n -> " line " + n).orElse("");
        String input = input(judgement).orElse("the failing input below your code");
        if (!judgement.reason().isEmpty() && !line.isEmpty()) {
            return Optional.of("I can't accept that yet. Look at" + line + ".");
        }
        return Optional.ofNullable(
                switch (judgement.verdict()) {
                    case ACCEPTED, JUDGE_ERROR -> null;
                    case COMPILE_ERROR -> "That doesn't compile. Start with the first message.";
                    case WRONG_ANSWER ->
                        "That's not right yet. Walk me through your code with " + input + ". Where does it go wrong?";
                    case RUN_TIME_ERROR ->
                        "It crashes" + (line.isEmpty() ? "" : " on" + line) + ". What happens with " + input + "?";
                    case TIME_LIMIT_EXCEEDED ->
                        judgement.testsPassed() == 0
                                ? "It doesn't finish a single test. Does every loop end?"
                                : "That's too slow for large inputs. Can you do better?"
                                        + " Look for work that it repeats.";
                    case MEMORY_LIMIT_EXCEEDED -> "It runs out of memory. What are you storing that you don't need?";
                    case OUTPUT_LIMIT_EXCEEDED -> "It prints too much. Are you printing in a loop?";
                });
    }

    /// The original failing input. The shrunk one arrives later, and would rewrite what was already said.
    private Optional<String> input(OldVerdict judgement) {
        return judgement
                .text("/failure/input")
                .map(json -> InputNotation.showInput(problem.signature(), json).strip())
                .map(shown -> shown.replace("\n", ", "))
                .filter(shown -> shown.length() <= INPUT_MAX && !shown.contains("`"))
                .map(shown -> "`" + shown + "`");
    }

    /// The interviewer's challenge to the stated complexity of accepted code; empty if there's none.
    Optional<String> doubt(Costs costs, Attempt accepted) {
        ComplexityClass expected = problem.complexity().time();
        Optional<ComplexityClass> time = ComplexityClass.of(costs.time());
        if (time.isPresent() && !accepted.takes(time.get(), goal())) {
            return Optional.of("Are you sure it's " + BigO.of(time.get()) + "? Go through your loops again." + size());
        }
        if (accepted.isSlow() || accepted.growth(expected).compareTo(expected) > 0) {
            return Optional.of("Right. Can you do better?");
        }
        return ComplexityClass.of(costs.space())
                .filter(stated -> round.hasReaders() && accepted.needsMoreSpaceThan(stated))
                .map(stated -> "Are you sure it's " + BigO.of(stated) + " space? Look at what you store.");
    }

    /// Without the bound, which these rounds didn't know.
    TargetComplexity goal() {
        return new TargetComplexity(
                problem.complexity().time(), TargetComplexity.of(problem).perCall());
    }

    private String size() {
        if (goal().perCall()) {
            return " I mean the time per call.";
        }
        String means = problem.complexity().sizeMeans();
        return (problem.signature() instanceof Signature.ClassOf ? " I mean the total for all calls." : "")
                + HumanFormat.aboutN(means);
    }
}
