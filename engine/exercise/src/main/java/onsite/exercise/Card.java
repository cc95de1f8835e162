package onsite.exercise;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A flashcard.
///
/// @param id stable and unique across decks, because reviews refer to it
/// @param question Markdown
/// @param answer Markdown
/// @param code always present for a `PRINTS` card
public record Card(Slug id, Kind kind, List<String> topics, String question, String answer, Optional<Code> code) {

    /// How a card is answered.
    public enum Kind implements KebabCaseEnum {
        /// Answered mentally or aloud, and self-graded.
        RECALL,
        /// Answered by typing what the code prints.
        PRINTS
    }

    /// The side of a card.
    public enum Side implements KebabCaseEnum {
        QUESTION,
        ANSWER
    }

    /// A complete program that reads no input.
    ///
    /// @param side the side of the card that shows it
    /// @param source without a trailing newline
    /// @param prints its standard output, without trailing newlines
    public record Code(Language language, Side side, String source, String prints) {

        /// Whether the typed text matches the output, ignoring trailing spaces and surrounding blank lines.
        public boolean isAnsweredBy(String typed) {
            return comparable(typed).equals(comparable(prints));
        }

        private static String comparable(String text) {
            return text.lines()
                    .map(String::stripTrailing)
                    .collect(Collectors.joining("\n"))
                    .strip();
        }
    }

    public Card {
        topics = List.copyOf(topics);
        if (topics.isEmpty()) {
            throw new IllegalArgumentException("the card " + id + " has no topic");
        }
        if (kind == Kind.PRINTS && code.filter(c -> c.side() == Side.QUESTION).isEmpty()) {
            throw new IllegalArgumentException(
                    "the card " + id + " asks what code prints and shows none with its question");
        }
    }
}
