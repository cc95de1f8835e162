package onsite.app.exercises.integration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundkinds.EvidenceQuestion;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.exercise.Judgement;
import onsite.integration.IntegrationEvidence;
import onsite.integration.IntegrationExercise;
import onsite.integration.scenario.Transcript;
import onsite.interviewer.Agenda;

/// Prepares the interviewer for integration exercises.
final class IntegrationInterviewAdapter implements InterviewAdapter<IntegrationExercise> {
    @Override
    public Agenda agenda(IntegrationExercise exercise) {
        return new Agenda(
                "We'll build this in parts. Read the first one, skim the documentation, and ask me anything.",
                "What steps will your program take?",
                "Go ahead, and run it as often as you like.",
                "Go ahead and submit it.",
                List.of(
                        "Which case is easiest to get wrong here, and how do you handle it?",
                        "What would you change before this goes to production?"));
    }

    @Override
    public List<String> statements(IntegrationExercise exercise) {
        return exercise.parts().stream()
                .map(IntegrationExercise.Part::statement)
                .toList();
    }

    @Override
    public String background(IntegrationExercise exercise) {
        return exercise.api() + "\n\n" + IntegrationExercise.HOW_IT_RUNS;
    }

    @Override
    public Optional<String> challenge(IntegrationExercise exercise, int stage, Judgement failed) {
        return failed.evidence(IntegrationEvidence.class)
                .flatMap(evidence -> EvidenceQuestion.of(
                        "Walk me through this run. What does your program do, and what should it do?",
                        lines(evidence.shown())));
    }

    private static List<String> lines(Transcript transcript) {
        List<String> lines = new ArrayList<>();
        for (Transcript.Row row : transcript.rows()) {
            String note = row.note().isEmpty() ? "" : " (" + row.note() + ")";
            lines.add(TranscriptFigure.time(row) + " " + TranscriptFigure.request(row));
            lines.add("  → " + DisplaySanitizer.of(row.response() + note));
        }
        lines.add(new TranscriptFigure("", transcript).omission());
        return lines;
    }
}
