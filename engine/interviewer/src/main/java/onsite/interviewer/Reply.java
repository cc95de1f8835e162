package onsite.interviewer;

import java.util.List;

/// The interviewer's next line.
///
/// @param topic tells lines with the same move apart, such as a criterion's id; may be empty
/// @param facts the numbers of the facts that come before `words`
/// @param words may be empty. Markdown, unless a model wrote them
/// @param help how much the words give away: 0, [#NUDGE] or [#FIX]
public record Reply(Move move, String topic, List<Integer> facts, String words, int help) {
    /// An input to try, or a place to look.
    public static final int NUDGE = 1;

    /// The technique, the bug or the fix.
    public static final int FIX = 2;

    public static final Reply SILENCE = of(Move.LISTEN, "");

    public Reply {
        facts = List.copyOf(facts);
    }

    public static Reply of(Move move, String words) {
        return about(move, "", words);
    }

    public static Reply about(Move move, String topic, String words) {
        return new Reply(move, topic, List.of(), words, 0);
    }

    /// The same reply, with a sentence in front.
    public Reply after(String sentence) {
        return new Reply(move, topic, facts, (sentence + " " + words).strip(), help);
    }

    public Reply withFacts(List<Integer> numbers) {
        return new Reply(move, topic, numbers, words, help);
    }

    Reply withHelp(int level) {
        return new Reply(move, topic, facts, words, level);
    }
}
