package onsite.career.typed;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The result of parsing user input: a value, a clarifying question, or an error.
public sealed interface ParseResult<T> {
    record Value<T>(T value) implements ParseResult<T> {}

    /// The text is ambiguous or implausible.
    ///
    /// @param sentence such as `Is 85.000 eighty-five thousand?`
    record Question<T>(String sentence, List<Choice> choices) implements ParseResult<T> {
        public Question {
            choices = List.copyOf(choices);
        }
    }

    /// @param sentence names the cause and the fix, and ends with a period
    record Refused<T>(String sentence) implements ParseResult<T> {}

    /// One answer to a question.
    ///
    /// @param label what to show, such as `March 12, 2027`
    /// @param text the replacement input, which parses without a question
    record Choice(String label, String text) {
        public static Choice of(String text) {
            return new Choice(text, text);
        }
    }

    static <T> ParseResult<T> of(T value) {
        return new Value<>(value);
    }

    static <T> ParseResult<T> ask(String sentence, Choice... choices) {
        return new Question<>(sentence, List.of(choices));
    }

    static <T> ParseResult<T> refuse(String sentence) {
        return new Refused<>(sentence);
    }

    /// Empty for a question or a refusal.
    default Optional<T> found() {
        return this instanceof Value<T>(T value) ? Optional.of(value) : Optional.empty();
    }

    /// The error message for files and commands, which can't offer buttons: the error, or the question and what to
    /// write instead. Empty for a value.
    default String problem() {
        return switch (this) {
            case Value<T> _ -> "";
            case Refused<T>(String sentence) -> sentence;
            case Question<T>(String sentence, List<Choice> choices) ->
                choices.stream().map(Choice::text).collect(Collectors.joining(" or ", sentence + " Write ", "."));
        };
    }

    default <U> ParseResult<U> map(Function<T, U> change) {
        return then(value -> of(change.apply(value)));
    }

    /// Checks a value further, such as for its range.
    default <U> ParseResult<U> then(Function<T, ParseResult<U>> next) {
        return switch (this) {
            case Value<T>(T value) -> next.apply(value);
            case Question<T>(String sentence, List<Choice> choices) -> new Question<>(sentence, choices);
            case Refused<T>(String sentence) -> new Refused<>(sentence);
        };
    }
}
