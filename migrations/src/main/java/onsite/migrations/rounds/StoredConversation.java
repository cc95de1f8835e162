package onsite.migrations.rounds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import onsite.exercise.InterviewerNotes.Question;
import onsite.interviewer.Brief;
import onsite.interviewer.Intent;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Merges the messages and replies among a round's events with the lines that are stored beside them.
///
/// @param briefs of the stages that the candidate reached
record StoredConversation(Journal journal, OldRound round, OldItem item, List<Brief> briefs) {
    List<SaidLine> lines() {
        List<SavedLines> stored = journal.entries("lines", round.conversation(item)).stream()
                .map(entry -> Json.read(entry.body(), SavedLines.class))
                .toList();
        // Such an entry has all that was said about its events. Of several, the longest counts.
        Optional<SavedLines> whole =
                stored.stream().filter(entry -> entry.events() > 0).max(Comparator.comparingInt(SavedLines::events));
        int saved = whole.map(SavedLines::events).orElse(0);
        List<SaidLine> lines = new ArrayList<>();
        for (OldItem.Asked message : item.asked) {
            boolean isAside = message.intent().asks() || message.intent() == Intent.ASIDE;
            lines.addAll(exchange(message.seq(), words(message), isAside, saved));
        }
        item.approaches.forEach(approach -> lines.addAll(exchange(approach.seq(), words(approach), false, saved)));
        item.said.forEach((seq, text) -> lines.add(reply(seq, item.spoken(seq).orElse(Reply.of(Move.ANSWER, text)))));
        Set<String> ids = new HashSet<>();
        Stream.concat(whole.stream(), stored.stream().filter(entry -> entry.events() == 0))
                .flatMap(entry -> entry.lines().stream())
                .filter(line -> !line.withMessage() || item.messages().anyMatch(seq -> seq == line.after()))
                .filter(line -> ids.add(line.id()))
                .forEach(lines::add);
        item.hints.stream()
                .filter(hint -> !ids.contains("hint-" + hint.index()))
                .forEach(hint -> lines.addAll(unsaved(hint)));
        lines.sort(Comparator.comparingInt(SaidLine::after));
        return lines;
    }

    private <T> Optional<T> find(Function<Brief, Map<Integer, T>> part, int number) {
        return briefs.stream()
                .flatMap(brief -> Stream.ofNullable(part.apply(brief).get(number)))
                .findFirst();
    }

    private String words(OldItem.Asked message) {
        return message.text().isEmpty() && message.index().isPresent()
                ? find(Brief::facts, message.index().get())
                        .map(Question::question)
                        .orElse("…")
                : message.text();
    }

    private static String words(OldItem.Approach approach) {
        return words(approach.text(), approach.costs());
    }

    /// An app sent an approach's complexity in fields of its own.
    static String words(String approach, Costs costs) {
        String words = (approach + "\n" + (ComplexityMention.isIn(approach) ? "" : costs.sentence())).strip();
        return words.isEmpty() ? "…" : words;
    }

    private List<SaidLine> exchange(int seq, String words, boolean isAside, int saved) {
        SaidLine message =
                SaidLine.plain(seq, "", isAside ? Line.candidate(words).asAside() : Line.candidate(words));
        return item.spoken(seq)
                .map(it -> List.of(message, reply(seq, it)))
                .orElse(seq < saved ? List.of() : List.of(message));
    }

    /// In a round of questions, only a probe or the close asks for more.
    private SaidLine reply(int seq, Reply reply) {
        SaidLine line = SaidLine.plain(seq, "", Line.of(reply.withAnswer(item.answer(seq))));
        return reply.move() == Move.PROBE || reply.move() == Move.CLOSE ? line : line.asAside();
    }

    /// Format 227 didn't store the words of a hint.
    private List<SaidLine> unsaved(OldItem.Hint hint) {
        Optional<SaidLine> words =
                find(Brief::hints, hint.index()).map(text -> OldLines.scripted(hint.seq(), "", text));
        return words.map(line -> hint.given()
                        ? List.of(line)
                        : List.of(OldLines.candidate(hint.seq(), "Could you give me a hint?"), line))
                .orElse(List.of());
    }
}
