package onsite.app.study.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The view model of one onboarding question.
///
/// @param given earlier answers by field
/// @param soFar a summary of the earlier answers
/// @param field that an answer fills
/// @param unsure the answer for candidates who don't know yet
/// @param tomorrow the earliest possible interview date
/// @param complaint a validation error about earlier answers
public record OnboardingQuestionView(
        Map<String, String> given,
        String soFar,
        String question,
        String field,
        List<Answer> answers,
        Optional<Answer> unsure,
        String tomorrow,
        Optional<String> complaint) {
    public static final int QUESTIONS = 5;

    public record Answer(String value, String label) {}

    public OnboardingQuestionView {
        answers = List.copyOf(answers);
    }

    OnboardingQuestionView with(String sentence) {
        return new OnboardingQuestionView(
                given, soFar, question, field, answers, unsure, tomorrow, Optional.of(sentence));
    }

    public int number() {
        return given.size() + 1;
    }

    public boolean isLast() {
        return number() == QUESTIONS;
    }
}
