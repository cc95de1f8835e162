package onsite.migrations.designs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.systemdesign.WalkthroughQuiz.Question;

/// Multiple-choice questions about how the design works, and the candidate's answers.
///
/// Before format 226, they decided whether the design counts.
final class Quiz {

    private final List<Question> questions;
    private final Map<String, Answer> answers = new LinkedHashMap<>();

    /// @param isRight as graded at the time, so that rewording a question doesn't change old results
    record Answer(Question question, String text, boolean isRight) {}

    Quiz(List<Question> questions) {
        this.questions = List.copyOf(questions);
    }

    /// The first question without an answer.
    Optional<Question> open() {
        return questions.stream().filter(it -> !answers.containsKey(it.id())).findFirst();
    }

    /// Only the first answer to a question counts.
    Optional<Answer> hear(String id, String text, boolean right) {
        Optional<Answer> answer = open().filter(it -> it.id().equals(id)).map(it -> new Answer(it, text, right));
        answer.ifPresent(it -> answers.put(it.question().id(), it));
        return answer;
    }

    List<Answer> answers() {
        return List.copyOf(answers.values());
    }

    int size() {
        return questions.size();
    }

    int right() {
        return (int) answers.values().stream().filter(Answer::isRight).count();
    }

    /// Returns the pass mark: two thirds. With six questions of four choices, guessing passes once in 27 times.
    int needed() {
        return Math.ceilDiv(2 * size(), 3);
    }

    /// Whether enough answers were correct for the design to count.
    boolean isPassed() {
        return right() >= needed();
    }

    boolean isStrong() {
        return right() >= size() - 1;
    }
}
