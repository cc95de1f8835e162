package onsite.interviewer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;

/// The prepared questions of a guided round, in turn. They never depend on what the candidate said.
public record Probes(List<Reply> all) {
    public static final List<String> STORY = List.of(
            "Which part of that did you do yourself?",
            "What else did you consider?",
            "How did it end, and how do you know?");

    public static final List<String> PROJECT = List.of(
            "Which part wouldn't exist without you?",
            "Walk me through one request in that part. What happens?",
            "What was the obvious alternative, and why didn't you take it?",
            "What did you measure before and after?");

    public static final List<String> KNOWLEDGE =
            List.of("Can you give me a concrete example?", "Where does that stop working?");

    private static final int FOLLOW_UPS_MAX = 2;
    private static final int QUESTIONS_MAX = 5;

    public Probes {
        all = List.copyOf(all);
    }

    /// While the work doesn't pass yet.
    ///
    /// @param hasStarted whether they've changed the starter code
    public static Probes duringWork(Brief brief, boolean hasStarted) {
        Reply approach = Reply.of(Move.ASK_APPROACH, brief.agenda().askApproach());
        Reply goAhead = Reply.of(Move.GO_AHEAD, brief.agenda().goAhead());
        return new Probes(hasStarted ? List.of(approach) : List.of(approach, goAhead));
    }

    /// For an exercise that's over as soon as the work is.
    public static Probes alongsideWork(Brief brief) {
        List<Reply> all = new ArrayList<>(duringWork(brief, true).all());
        all.addAll(numbered(Move.REVIEW, brief.agenda().probes()));
        return new Probes(all);
    }

    /// @param hasAnother whether the round has another question after this exercise
    public static Probes afterWork(Brief brief, boolean hasAnother) {
        List<String> followUps = brief.followUps().stream()
                .limit(FOLLOW_UPS_MAX)
                .map(Question::question)
                .toList();
        List<Reply> all = new ArrayList<>(numbered(Move.REVIEW, brief.agenda().probes()));
        all.addAll(numbered(Move.FOLLOW_UP, followUps));
        all.add(Narrator.closing(hasAnother));
        return new Probes(all);
    }

    /// For a question that's answered in words.
    ///
    /// @param own the question's follow-ups, which come first
    /// @param general those for any answer of its kind
    public static Probes afterAnswer(List<String> own, List<String> general, boolean hasAnother) {
        List<String> questions = Stream.concat(own.stream(), general.stream())
                .distinct()
                .limit(QUESTIONS_MAX)
                .toList();
        List<Reply> all = new ArrayList<>(numbered(Move.PROBE, questions));
        all.add(Narrator.closing(hasAnother));
        return new Probes(all);
    }

    private static List<Reply> numbered(Move move, List<String> questions) {
        return IntStream.range(0, questions.size())
                .mapToObj(i -> Reply.about(move, Topic.Criterion.of(String.valueOf(i + 1)), questions.get(i)))
                .toList();
    }

    /// Empty once all have been asked, or the interviewer has closed.
    public Optional<Reply> next(Transcript transcript) {
        return all.stream()
                .filter(probe -> !transcript.has(Move.CLOSE) && !transcript.has(probe.move(), probe.topic()))
                .findFirst();
    }
}
