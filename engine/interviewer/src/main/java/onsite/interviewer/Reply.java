package onsite.interviewer;

import java.util.List;

/// The interviewer's next line.
///
/// @param facts the ids of the facts that it gives
/// @param answer those facts in words, which come first; may be empty
/// @param words may be empty
/// @param help how much the words give away: 0, [#NUDGE] or [#FIX]
/// @param model that wrote the words, which are then plain text; empty for prepared words
public record Reply(Move move, Topic topic, List<String> facts, String answer, String words, int help, String model) {
    /// An input to try, or a place to look.
    public static final int NUDGE = 1;

    /// The technique, the bug or the fix.
    public static final int FIX = 2;

    public static final Reply SILENCE = of(Move.LISTEN, "");

    public Reply {
        facts = List.copyOf(facts);
    }

    public static Reply of(Move move, String words) {
        return about(move, Topic.NONE, words);
    }

    public static Reply about(Move move, Topic topic, String words) {
        return new Reply(move, topic, List.of(), "", words, 0, "");
    }

    /// The same reply, with a sentence in front.
    public Reply after(String sentence) {
        return new Reply(move, topic, facts, answer, (sentence + " " + words).strip(), help, model);
    }

    public Reply withFacts(List<?> ids) {
        return new Reply(move, topic, ids.stream().map(String::valueOf).toList(), answer, words, help, model);
    }

    public Reply withAnswer(String text) {
        return new Reply(move, topic, facts, text, words, help, model);
    }

    public Reply withHelp(int level) {
        return new Reply(move, topic, facts, answer, words, level, model);
    }

    public Reply by(String author) {
        return new Reply(move, topic, facts, answer, words, help, author);
    }

    /// The ids of the facts, in a round that numbers them.
    public List<Integer> factNumbers() {
        return facts.stream().map(Integer::valueOf).toList();
    }
}
