package onsite.app.exercises.labs;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundkinds.EvidenceQuestion;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.exercise.Judgement;
import onsite.interviewer.Agenda;
import onsite.labs.Lab;
import onsite.labs.LabResult;

/// Prepares the interviewer for labs.
final class LabInterviewAdapter implements InterviewAdapter<Lab> {
    @Override
    public Agenda agenda(Lab lab) {
        return new Agenda(
                "Take a few minutes to read this. What would you like to know about how things can fail?",
                "What state will you keep, and how will you keep it correct?",
                "Go ahead and code it.",
                "Go ahead and submit it.",
                List.of(
                        "What's the worst possible timing for this, and why does it still work?",
                        "What does that safety cost you?"));
    }

    @Override
    public List<String> statements(Lab lab) {
        return lab.stages().stream()
                .map(stage -> "# " + stage.title() + "\n\n" + stage.statement())
                .toList();
    }

    @Override
    public Optional<String> challenge(Lab lab, int stage, Judgement failed) {
        if (!(LabReport.read(failed) instanceof LabResult.Failed result)) {
            return Optional.empty();
        }
        List<String> story = ReplayNarrative.of(result.shown().replay(), OptionalInt.empty()).rows().stream()
                .map(row -> StyledText.millis(row.at()) + ": " + row.words().text())
                .toList();
        return EvidenceQuestion.of("Walk me through this run. How does your code end up there?", story)
                .or(() -> EvidenceQuestion.of(
                        "I saw this in a longer run. How could it happen?",
                        List.of(DisplaySanitizer.of(result.sentence()))));
    }
}
