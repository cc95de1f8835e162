package onsite.app.platform.roundkinds;

import java.util.Optional;
import onsite.app.platform.rounds.RoundScorer;
import onsite.catalog.InputNotation;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.WorkCheck;

/// Asks the candidate to walk through the smallest input on which their code fails.
public final class FailingInputQuestion {
    private static final int INLINE_MAX = 100;
    private static final int BLOCK_MAX = 600;

    private FailingInputQuestion() {}

    public static WorkCheck.Fails of(Signature signature, Judgement failed) {
        Optional<Failure> failure = failed.failure();
        Optional<Counterexample> smallest = failure.flatMap(Failure::smallest);
        Optional<String> input = smallest.map(Counterexample::input)
                .or(() -> failure.flatMap(Failure::input))
                .map(json -> InputNotation.showInput(signature, json).strip())
                .filter(shown -> shown.length() <= BLOCK_MAX && !shown.contains("`"));
        String finding = failed.label() + input.map(shown -> " on " + shown).orElse("") + ". "
                + HumanFormat.capitalize(failure.map(Failure::firstMessage).orElse(""));
        return new WorkCheck.Fails(question(failed, input), finding, true);
    }

    private static String question(Judgement failed, Optional<String> input) {
        Optional<Integer> line = failed.failure().flatMap(Failure::line);
        if (!RoundScorer.reason(failed).isEmpty() && line.isPresent()) {
            return "I can't accept that yet. Look at line " + line.get() + ", and at the statement.";
        }
        return switch (failed.verdict()) {
            case TIME_LIMIT_EXCEEDED ->
                input.map(shown -> withInput("Count the steps that your code takes for", shown))
                        .orElse("How many steps does that take on the largest input?");
            case MEMORY_LIMIT_EXCEEDED -> "How much memory does that need in the worst case?";
            case OUTPUT_LIMIT_EXCEEDED -> "How much does that print on a large input?";
            default ->
                input.map(shown -> withInput("Walk me through your code with", shown))
                        .orElse("I have a larger input that breaks it. What could go wrong there?");
        };
    }

    private static String withInput(String request, String input) {
        return input.length() <= INLINE_MAX
                ? request + " `" + input.replace("\n", ", ") + "`."
                : request + " this:\n\n```\n" + input + "\n```";
    }
}
