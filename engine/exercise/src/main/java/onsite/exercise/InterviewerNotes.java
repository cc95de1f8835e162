package onsite.exercise;

import java.util.List;

/// The interviewer's notes for a problem: clarifications, hints, follow-ups and signals.
///
/// @param hints from the gentlest to the most revealing
/// @param signals what a good candidate demonstrates, for the rubric
public record InterviewerNotes(
        List<Question> clarifications, List<String> hints, List<Question> followUps, List<String> signals) {

    /// A question with its answer, which is shown only after the question was asked.
    ///
    /// @param phrasings other ways to ask the same thing
    public record Question(String question, String answer, List<String> phrasings) {
        public Question {
            phrasings = List.copyOf(phrasings);
        }
    }

    public InterviewerNotes {
        clarifications = List.copyOf(clarifications);
        hints = List.copyOf(hints);
        followUps = List.copyOf(followUps);
        signals = List.copyOf(signals);
    }
}
