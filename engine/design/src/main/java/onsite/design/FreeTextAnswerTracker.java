package onsite.design;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Tracks which of the interviewer's questions got a real free-text answer, and which only got gibberish.
final class FreeTextAnswerTracker {
    enum Heard {
        ANSWER,
        /// The interviewer asks once more.
        GIBBERISH,
        GIBBERISH_AGAIN
    }

    private final GibberishDetector gibberish;
    private final Set<String> answered = new HashSet<>();

    /// The number of gibberish replies to each unanswered question.
    private final Map<String, Integer> garbled = new HashMap<>();

    FreeTextAnswerTracker(DesignInterview interview) {
        gibberish = new GibberishDetector(interview);
    }

    boolean isQuestion(String text) {
        return gibberish.isQuestion(text);
    }

    /// @param question the question's id
    /// @param asked the question's text
    Heard hear(String question, String asked, String text) {
        if (gibberish.isAnswer(text) && !GibberishDetector.echoes(asked, text)) {
            answered.add(question);
            garbled.remove(question);
            return Heard.ANSWER;
        }
        return answered.contains(question) || garbled.merge(question, 1, Integer::sum) == 1
                ? Heard.GIBBERISH
                : Heard.GIBBERISH_AGAIN;
    }

    /// Whether gibberish came more than once, and for most of the questions that weren't skipped.
    boolean stayedGibberish() {
        return garbled.values().stream().mapToInt(times -> times).sum() > 1 && garbled.size() > answered.size();
    }
}
