package onsite.systemdesign.interviewing;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignSession;

/// The follow-up questions of a guided round, in turn. They fit any design, and don't depend on what was said.
public record DesignProbes(DesignSession now) {
    private static final List<String> CLARIFY = List.of(
            "What will you build, and what will you leave out?", "Which requirement will shape your design the most?");

    private static final List<String> ESTIMATE = List.of(
            "Which of your numbers decides something about the design, and what?",
            "Does it fit on one machine? How do you know?");

    private static final List<String> DESIGN = List.of(
            "Walk me through the most common request. What does each part do with it?",
            DesignDiscussion.API_QUESTION,
            DesignDiscussion.DATA_QUESTION,
            "A caller times out and tries again. What happens?",
            "Two requests change the same record at the same moment. What happens?",
            "What happens when the data no longer fits on one machine?");

    private static final List<String> DEEP_DIVE = List.of(
            "Take one request. What happens to it, step by step?",
            "What's the smallest thing that makes this safe, and why does it work?",
            "What does that cost you, and what breaks next?",
            "How would you find out before your users do?");

    private static final List<String> WRAP_UP = List.of(
            "Which part would hurt the most if it went down?", "What would you build first, and what can wait?");

    /// Empty once they've all been asked in this step or deep dive.
    public Optional<Reply> next() {
        List<String> questions = switch (now.phase()) {
            case CLARIFY -> CLARIFY;
            case ESTIMATE -> ESTIMATE;
            case DESIGN -> now.scope().isEmpty() ? DESIGN : DEEP_DIVE;
            case DEEP_DIVE -> DEEP_DIVE;
            case WRAP_UP -> WRAP_UP;
        };
        String scope = now.scope().isEmpty() ? now.phase().id() : now.scope();
        List<Topic> asked = now.lines().stream().map(Line::topic).toList();
        return IntStream.range(0, questions.size())
                .mapToObj(i -> Reply.about(Move.PROBE, new Topic.Criterion(scope, String.valueOf(i)), questions.get(i)))
                .filter(probe -> !asked.contains(probe.topic()))
                .findFirst();
    }
}
