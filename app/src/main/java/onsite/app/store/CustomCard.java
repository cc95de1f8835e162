package onsite.app.store;

/// A card that the candidate wrote, in Markdown.
public record CustomCard(String question, String answer) {
    public static final int CHARACTERS_MAX = 10_000;

    public CustomCard {
        if (question.isBlank() || answer.isBlank() || Math.max(question.length(), answer.length()) > CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a card needs a question and an answer of at most " + CHARACTERS_MAX + " characters each");
        }
    }
}
