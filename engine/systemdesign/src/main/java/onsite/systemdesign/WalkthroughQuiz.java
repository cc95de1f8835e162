package onsite.systemdesign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.systemdesign.session.DesignEvent;

/// Multiple-choice questions about how the design works, and the candidate's answers.
///
/// They're practice, and decide nothing.
public final class WalkthroughQuiz {
    /// An extra choice that every question offers.
    public static final String UNSURE = "I'm not sure";

    private final List<Question> questions;
    private final long seed;
    private final Map<String, Answer> answers = new LinkedHashMap<>();

    /// @param right the only answer that works
    public record Question(String id, String ask, String right, List<Wrong> wrong) {
        public Question {
            wrong = List.copyOf(wrong);
        }

        /// Explains why an answer is wrong; empty if it isn't one of the wrong choices.
        public Optional<String> reply(String answer) {
            return wrong.stream()
                    .filter(it -> it.say().equals(answer))
                    .map(Wrong::reply)
                    .findAny();
        }
    }

    /// @param reply explains why this choice is wrong
    public record Wrong(String say, String reply) {}

    /// @param isRight as graded at the time, so that rewording a question doesn't change old results
    public record Answer(Question question, String text, boolean isRight) {}

    public WalkthroughQuiz(List<Question> questions, long seed) {
        this.questions = List.copyOf(questions);
        this.seed = seed;
    }

    /// The first question without an answer.
    public Optional<Question> open() {
        return questions.stream().filter(it -> !answers.containsKey(it.id())).findFirst();
    }

    /// Returns the choices, shuffled differently in each interview.
    public List<String> choices(Question question) {
        var choices = new ArrayList<>(question.wrong().stream().map(Wrong::say).toList());
        choices.add(question.right());
        Collections.shuffle(choices, new Random(seed ^ question.ask().hashCode()));
        return choices;
    }

    /// Only the first answer to a question counts.
    public Optional<Answer> hear(DesignEvent.Choose choice) {
        Optional<Answer> answer = open().filter(it -> it.id().equals(choice.id()))
                .map(it -> new Answer(it, choice.text(), choice.right()));
        answer.ifPresent(it -> answers.put(it.question().id(), it));
        return answer;
    }

    public List<Answer> answers() {
        return List.copyOf(answers.values());
    }

    public int size() {
        return questions.size();
    }

    public int right() {
        return (int) answers.values().stream().filter(Answer::isRight).count();
    }
}
