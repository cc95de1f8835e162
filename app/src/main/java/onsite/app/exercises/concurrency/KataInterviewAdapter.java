package onsite.app.exercises.concurrency;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundkinds.EvidenceQuestion;
import onsite.concurrency.Kata;
import onsite.exercise.Judgement;
import onsite.interviewer.Agenda;

/// Prepares the interviewer for threading katas.
final class KataInterviewAdapter implements InterviewAdapter<Kata> {
    @Override
    public Agenda agenda(Kata kata) {
        return new Agenda(
                "Several threads will use this code at once. Take a minute to read it. What would you like to know?",
                "What do the threads share, and how will you coordinate them?",
                "Go ahead and code it.",
                "Go ahead and submit it.",
                List.of(
                        "What's the worst possible timing for this, and why does it still work?",
                        "What does that safety cost you?"));
    }

    @Override
    public List<String> statements(Kata kata) {
        return List.of(KataStatement.withComments(kata));
    }

    @Override
    public Optional<String> challenge(Kata kata, int stage, Judgement failed) {
        return InterleavingFigure.of(failed)
                .flatMap(figure -> EvidenceQuestion.of(
                        "Suppose it runs in this order. Where does that leave you?", figure.schedule()));
    }
}
