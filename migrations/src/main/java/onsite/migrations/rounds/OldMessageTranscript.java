package onsite.migrations.rounds;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.SaidLine;
import onsite.localmodels.questions.KeywordMatcher;

/// Rebuilds the replies to messages of earlier versions, which stored a decision instead of words.
record OldMessageTranscript(Brief brief, OldItem item, OldRound round) {
    /// Unsorted, except for the lines of one event.
    ///
    /// @param reaction what to say to a message that gets no probe
    List<SaidLine> lines(Function<OldItem.Asked, String> reaction) {
        return item.asked.stream()
                .filter(message -> item.spoken(message.seq()).isEmpty())
                .flatMap(message -> typed(message, reaction.apply(message)).stream())
                .toList();
    }

    private List<SaidLine> typed(OldItem.Asked typed, String reaction) {
        int seq = typed.seq();
        OldDecision decided = OldDecision.at(round, seq);
        List<Integer> asked = item.facts(seq);
        if (typed.intent() == Intent.QUESTION && asked.isEmpty() && !decided.unknown()) {
            return OldQuestionTranscript.of(typed, brief.facts(), item.asked);
        }
        String reply = reply(seq, typed.text(), reaction);
        SaidLine message = OldLines.candidate(seq, typed.text());
        SaidLine answer = OldLines.scripted(seq, "reply-" + seq, reply);
        boolean explains = !typed.intent().asks() && typed.intent() != Intent.FOLLOW_UP;
        return List.of(typed.intent().asks() ? message.asAside() : message, explains ? answer : answer.asAside());
    }

    /// The whole reply to a message: the facts that it asks for, and then at most one question.
    ///
    /// @param reaction what to say if the stored decision has no question; may be empty
    String reply(int seq, String typed, String reaction) {
        OldDecision decided = OldDecision.at(round, seq);
        List<Integer> asked = item.facts(seq);
        Map<Integer, Question> questions = brief.facts();
        Stream<String> facts = asked.stream()
                .flatMap(number -> Stream.ofNullable(questions.get(number))
                        .map(question -> KeywordMatcher.answer(typed, number, question)));
        String last = decided.hint()
                ? offer(seq)
                : decided.unknown()
                        ? (asked.isEmpty()
                                ? "I haven't specified that. What would you assume?"
                                : "If that leaves anything open, tell me what you'd assume.")
                        : decided.question().isEmpty() ? reaction : decided.question();
        return Stream.concat(facts.distinct(), Stream.of(last))
                .collect(Collectors.joining("\n\n"))
                .strip();
    }

    String offer(int seq) {
        return hasHint(seq)
                ? "Would you like a hint? It costs points."
                : "I'm out of hints. Write the simplest code that could work.";
    }

    /// Whether any hints remained as of the event with this sequence number.
    boolean hasHint(int seq) {
        return item.hints.stream().filter(hint -> hint.seq() < seq).count()
                < brief.hints().size();
    }
}
