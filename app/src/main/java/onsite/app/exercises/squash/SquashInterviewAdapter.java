package onsite.app.exercises.squash;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.codebase.squash.BugSquash;
import onsite.exercise.Judgement;
import onsite.interviewer.Agenda;

/// Prepares the interviewer for bug squashes.
final class SquashInterviewAdapter implements InterviewAdapter<BugSquash> {
    @Override
    public Agenda agenda(BugSquash squash) {
        return new Agenda(
                "A user sent us this bug report. Find the cause and fix it, and tell me what you're thinking as you go.",
                "How will you track it down?",
                "Go ahead, and tell me what you find.",
                "Go ahead and submit your fix.",
                List.of(
                        "What was the root cause?",
                        "What did you change, and why does that fix it?",
                        "What test would catch this if it came back?"));
    }

    @Override
    public List<String> statements(BugSquash squash) {
        return List.of(squash.report());
    }

    @Override
    public String background(BugSquash squash) {
        return squash.readme();
    }

    /// Like a verdict, this reveals only the name of a hidden test.
    @Override
    public Optional<String> challenge(BugSquash squash, int stage, Judgement failed) {
        String reported = squash.hidden().getFirst().name();
        return failed.failure()
                .map(Judgement.Failure::test)
                .filter(test -> !test.isEmpty())
                .map(test -> test.equals(reported)
                        ? "Try the case from the report. What do you get now?"
                        : "I have a test called “" + test + "”. What do you think your version does there?");
    }
}
