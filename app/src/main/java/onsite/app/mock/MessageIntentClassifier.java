package onsite.app.mock;

import java.util.Locale;
import java.util.regex.Pattern;
import onsite.app.rounds.RoundExerciseState;
import onsite.app.rounds.RoundExerciseState.Intent;
import onsite.coach.mock.ApproachKeywordAnalysis;

/// Classifies the candidate's message, such as a question or an answer, by its wording and the state of the interview.
final class MessageIntentClassifier {
    private static final Pattern GIVING_UP = Pattern.compile(
            "\\b(?:(?:i|i'?ll|i will|i have to|i want to) give up|giving up|i quit|(?:let'?s|can we) stop"
                    + "|i (?:can'?t|cannot) (?:do|solve) (?:it|this))\\b|^give up");
    private static final Pattern STUCK = Pattern.compile(
            "\\b(?:(?:i'?m|i am)(?: \\w+){0,2} (?:stuck|lost)|hints?|nudge|clue|help me|need (?:some )?help"
                    + "|no idea)\\b|^(?:stuck|help|i don'?t know)\\W*$");
    private static final Pattern ASKS =
            Pattern.compile("^(?:is|are|can|could|do|does|should|may|will|how|what|which)\\b");
    private static final Pattern YES =
            Pattern.compile("(?:yes|yeah|yep|sure|ok|okay|please)(?:\\W+(?:please|thanks))?\\W*");

    private MessageIntentClassifier() {}

    /// @param accepted whether the candidate's code has been accepted
    static Intent of(String typed, RoundExerciseState item, boolean accepted) {
        String text = plain(typed);
        boolean asks = ASKS.matcher(text).find();
        if (accepted) {
            // People often end a tentative answer with a question mark.
            return asks && text.contains("?")
                    ? Intent.QUESTION
                    : item.complexity().isPresent() ? Intent.FOLLOW_UP : Intent.EXPLANATION;
        }
        if (GIVING_UP.matcher(text).find()) {
            return Intent.GIVING_UP;
        }
        if (STUCK.matcher(text).find()) {
            return Intent.STUCK;
        }
        if (asks || text.contains("?")) {
            return Intent.QUESTION;
        }
        if (!item.submissions().isEmpty()) {
            return Intent.DIAGNOSIS;
        }
        // A few words, such as "max size", are a question without its question mark.
        var words = new ApproachKeywordAnalysis(text);
        boolean says = words.isSentence() || words.time().isPresent();
        return says && !item.approaches().isEmpty() ? Intent.REMARK : Intent.QUESTION;
    }

    /// Whether the candidate says yes to the hint that the interviewer just offered.
    static boolean takesHint(String typed, RoundExerciseState item) {
        return YES.matcher(plain(typed)).matches()
                && item.asked().reversed().stream()
                        .limit(1)
                        .filter(last -> item.hints().stream().allMatch(hint -> hint.seq() < last.seq()))
                        .anyMatch(last -> last.intent() == Intent.STUCK || last.intent() == Intent.GIVING_UP);
    }

    private static String plain(String typed) {
        return typed.strip().toLowerCase(Locale.ROOT).replace('’', '\'');
    }
}
