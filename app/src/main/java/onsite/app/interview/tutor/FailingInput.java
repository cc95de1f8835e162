package onsite.app.interview.tutor;

import java.util.Optional;
import onsite.catalog.InputNotation;
import onsite.exercise.Judgement;
import onsite.exercise.Signature;
import onsite.exercise.text.HumanFormat;

/// An input on which the judge saw a coding problem's code fail. Values are canonical JSON.
///
/// @param actual empty if the code gave no answer
/// @param message the judge's sentence
record FailingInput(String input, String expected, Optional<String> actual, String message) {
    static final int CHARACTERS_MAX = 1_000;

    /// The smallest one; empty if that's still too long to read.
    static Optional<FailingInput> of(Judgement.Failure failure) {
        return failure.smallest()
                .map(found -> new FailingInput(found.input(), found.expected(), found.answer(), failure.firstMessage()))
                .or(() -> failure.input()
                        .map(input -> new FailingInput(
                                input, failure.expected().orElse(""), failure.actual(), failure.message())))
                .filter(found -> found.input().length() <= CHARACTERS_MAX
                        && !found.input().endsWith("…"));
    }

    String describe(Signature signature) {
        String shown = "On " + code(InputNotation.showInput(signature, input));
        if (actual.isEmpty()) {
            return shown + ", your code fails: " + message.replaceFirst("\\.?$", ".");
        }
        String answer = code(InputNotation.showAnswer(signature, input, actual.get()));
        return shown + ", your code gives " + answer + ". A right answer is "
                + code(InputNotation.showAnswer(signature, input, expected)) + ".";
    }

    private static String code(String text) {
        return "`" + HumanFormat.truncate(text.strip().replace("\n", ", "), CHARACTERS_MAX) + "`";
    }
}
