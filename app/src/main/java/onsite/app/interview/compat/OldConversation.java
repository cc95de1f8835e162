package onsite.app.interview.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import onsite.app.platform.compat.RuleVersion;
import onsite.app.platform.modelclient.StoredRemark;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.exercise.Problem;
import onsite.interviewer.Brief;
import onsite.interviewer.Line;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;

/// The part of an exercise's conversation that an earlier version held without storing its words.
///
/// Its conversion is one entry. That's the only kind of entry of a round whose [SavedLines#events] isn't 0.
public record OldConversation(RoundState round, RoundExerciseState item) {
    /// @param problem empty unless it's a coding problem
    /// @param basics the lines that today's version would have, too
    public record Context(
            Journal journal,
            RoundScorer scorer,
            Optional<Problem> problem,
            Optional<Brief> brief,
            Supplier<List<SaidLine>> basics) {}

    /// Leaves out all conversions but the longest, and puts that first. There are several if a round went on in an
    /// earlier version, and was imported again.
    public static List<SavedLines> current(List<SavedLines> entries) {
        Optional<SavedLines> conversion = entries.stream()
                .filter(entry -> entry.events() > 0)
                .reduce((older, newer) -> newer.events() > older.events() ? newer : older);
        return Stream.concat(conversion.stream(), entries.stream().filter(entry -> entry.events() == 0))
                .toList();
    }

    /// Whether it ended before every format had a conversation, so that today's interviewer has nothing to add.
    public boolean isFinished() {
        return round.ended() && item.rules() != RuleVersion.CURRENT;
    }

    public boolean needsConverting(List<SavedLines> entries) {
        int events = events();
        return events > 0 && entries.stream().noneMatch(entry -> entry.events() >= events);
    }

    /// The number of the round's events up to the last one that needs converting.
    private int events() {
        Stream<Integer> old = isFinished()
                ? item.clock().keySet().stream()
                : Stream.concat(
                                item.asked().stream().map(RoundExerciseState.Asked::seq),
                                item.approaches().stream().map(RoundExerciseState.Approach::seq))
                        .filter(seq -> item.reply(seq).spoken().isEmpty());
        return old.max(Integer::compare).orElse(predatesConversations() ? 0 : -1) + 1;
    }

    private boolean predatesConversations() {
        return round.beganUnder() != RuleVersion.CURRENT;
    }

    public SavedLines convert(Context context) {
        List<MockEventLog.Event> events = new MockEventLog(context.journal()).of(round.id());
        List<SaidLine> lines =
                new ArrayList<>(predatesConversations() ? context.basics().get() : List.of());
        if (context.problem().isEmpty() || context.brief().isEmpty()) {
            lines.addAll(new LegacyAnswerTranscript(round, item, events).lines());
        } else if (predatesConversations()) {
            lines.addAll(new LegacyCodingTranscript(
                            context.problem().get(),
                            context.brief().get(),
                            item,
                            events,
                            context.scorer(),
                            onward(round, item))
                    .lines());
        }
        // Such a round now has a conversation in place of its box for notes.
        if (!isFinished()
                && !item.isProblem()
                && context.brief().isPresent()
                && !item.notes().isBlank()) {
            lines.add(LegacyLines.candidate(0, "earlier-notes", item.notes()));
        }
        lines.replaceAll(line -> item.hasMessage(line.after()) ? line.tiedToMessage() : line);
        StoredRemark.of(context.journal(), round.conversation(item.index())).forEach(each -> lines.add(remark(each)));
        return new SavedLines(events(), lines);
    }

    /// A model's remark about a question moved with it if the candidate clarified what they meant. One about notes has
    /// no event, and comes last.
    private SaidLine remark(StoredRemark remark) {
        int question = item.asked().stream()
                .filter(asked -> asked.firstSeq() == remark.turn())
                .map(RoundExerciseState.Asked::seq)
                .findFirst()
                .orElse(remark.turn());
        int beforeAnswer = item.answers().stream()
                .findFirst()
                .map(first -> first.seq() - 1)
                .orElse(Integer.MAX_VALUE);
        Line line = Line.of(Reply.of(Move.ANSWER, remark.text()).by(remark.model()));
        return SaidLine.plain(item.isProblem() ? question : beforeAnswer, "remark-" + remark.turn(), line)
                .asAside();
    }

    static String onward(RoundState round, RoundExerciseState item) {
        return round.hasAnother(item)
                ? "When you're ready, let's move on to my next question."
                : "That's all from me, so you can end the round.";
    }
}
