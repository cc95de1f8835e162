package onsite.app.platform.lifecycle;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.report.ReportBlock;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.interviewer.Agenda;

/// The type-specific part of the interviewer's script. Texts are Markdown, and stages are 1-based.
///
/// @param <E> the engine's model of one exercise
public interface InterviewAdapter<E> {
    /// For the first stage.
    Agenda agenda(E exercise);

    /// One for each stage, without reference code.
    List<String> statements(E exercise);

    /// The exercise with its statements, questions and hints worded for a language.
    default E wordedFor(E exercise, Language language) {
        return exercise;
    }

    /// Whatever else the candidate can read in every stage, such as a README; may be empty.
    default String background(E exercise) {
        return "";
    }

    /// The exercise's own clarifying questions that apply to a stage, by numbers below 100.
    default Map<Integer, Question> clarifications(E exercise, int stage) {
        return Map.of();
    }

    /// Shows a submission beside the solution of its stage, for the debrief.
    default Optional<ReportBlock.Figure> comparison(E exercise, int stage, Submission work) {
        return Optional.empty();
    }

    /// Asks about the judge's evidence without naming the fix; empty if there's none that fits a conversation.
    default Optional<String> challenge(E exercise, int stage, Judgement failed) {
        return Optional.empty();
    }
}
