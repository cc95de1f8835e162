package onsite.app.exercises.assisted;

import java.util.List;
import java.util.stream.IntStream;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.codebase.assisted.AssistedExercise;
import onsite.interviewer.Agenda;

/// Prepares the interviewer for assisted rounds.
final class AssistedInterviewAdapter implements InterviewAdapter<AssistedExercise> {
    @Override
    public Agenda agenda(AssistedExercise exercise) {
        return new Agenda(
                "Use the assistant as much as you like, but you own the code. Tell me what you accept, and why.",
                "What will you do first, and how will you check it?",
                "Go ahead.",
                "If the tests pass and you trust the code, move on.",
                List.of(
                        "Pick one piece of code that you accepted or rejected. What does it do, and why did you decide that way?",
                        "How did you check that?",
                        "What are you least sure about?"));
    }

    @Override
    public List<String> statements(AssistedExercise exercise) {
        return IntStream.rangeClosed(1, exercise.stages())
                .mapToObj(stage -> exercise.stage(stage).task())
                .toList();
    }

    @Override
    public String background(AssistedExercise exercise) {
        return exercise.readme();
    }
}
