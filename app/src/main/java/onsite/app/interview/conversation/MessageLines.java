package onsite.app.interview.conversation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import onsite.app.platform.rounds.ConversationLine;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.exercise.ExerciseId;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;

/// The lines that an exercise's events hold: the candidate's messages, and the interviewer's replies and interjections.
///
/// @param facts finds the prepared question with a number
/// @param saved the number of events whose messages are among the saved lines, unless they hold their reply
record MessageLines(RoundExerciseState item, IntFunction<Optional<String>> facts, int saved) {
    /// Unsorted, except for the lines of one event.
    List<ConversationLine> lines() {
        List<ConversationLine> lines = new ArrayList<>();
        item.asked().forEach(message -> lines.addAll(exchange(message.seq(), words(message), isForReader(message))));
        item.said().forEach(said -> interjection(said).ifPresent(lines::add));
        return lines;
    }

    private static boolean isForReader(RoundExerciseState.Asked message) {
        return !message.intent().asks() && message.intent() != Intent.ASIDE;
    }

    private String words(RoundExerciseState.Asked message) {
        return message.text().isEmpty() && message.index().isPresent()
                ? facts.apply(message.index().get()).orElse("…")
                : message.text();
    }

    private List<ConversationLine> exchange(int seq, String words, boolean forReader) {
        Optional<Reply> reply = item.reply(seq).said();
        if (reply.isEmpty()) { // a friend answers on the call
            var message = ConversationLine.of(SaidLine.plain(seq, "said-" + seq, Line.candidate(words)));
            return seq < saved || words.isEmpty() ? List.of() : List.of(forReader ? message : message.asAside());
        }
        List<ConversationLine> lines = new ArrayList<>();
        if (forReader || !words.isEmpty()) {
            var message = ConversationLine.of(SaidLine.plain(seq, "said-" + seq, Line.candidate(words)));
            lines.add(forReader ? message : message.asAside());
        }
        reply(seq, reply.get())
                .map(line -> line.line().move() == Move.ANSWER ? line.asAside() : line)
                .ifPresent(lines::add);
        return List.copyOf(lines);
    }

    /// Without a reply, a person said it.
    private Optional<ConversationLine> interjection(RoundExerciseState.Said said) {
        Optional<Reply> reply = item.reply(said.seq()).said();
        if (reply.isPresent()) {
            return reply(said.seq(), reply.get());
        }
        Line line = Line.of(Reply.of(Move.ANSWER, said.text()));
        return Optional.of(ConversationLine.of(SaidLine.plain(said.seq(), "said-" + said.seq(), line)));
    }

    /// Empty if the interviewer kept quiet. In a question round, the words are plain text, and a reader only gets the
    /// questions.
    private Optional<ConversationLine> reply(int seq, Reply reply) {
        Line line = Line.of(reply);
        if (line.words().isEmpty()) {
            return Optional.empty();
        }
        if (!item.exercise().is(ExerciseId.QUESTION)) {
            return Optional.of(ConversationLine.reply(seq, reply));
        }
        boolean asks = reply.move() == Move.PROBE || reply.move() == Move.CLOSE || reply.move() == Move.SPEAK;
        return Optional.of(ConversationLine.of(SaidLine.plain(seq, "reply-" + seq, asks ? line : line.asAside())));
    }
}
