package onsite.app.interview.conversation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.app.interview.compat.OldConversation;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.ResultStore;
import onsite.exercise.InterviewerNotes;
import onsite.interviewer.Brief;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;

/// Loads the lines of one exercise, and stores those that have fallen due since the last time.
///
/// A verdict arrives without a request, so the interviewer comments on it when somebody next reads the conversation.
/// Entries get the round's time, so that an older round converts to the same ones on every computer.
public record TranscriptKeeper(MockUserContext mock, RoundState round, RoundExerciseState item) {
    /// In chronological order.
    List<ConversationLine> lines() {
        List<SavedLines> entries = new ArrayList<>(store().all(key()));
        var old = new OldConversation(round, item);
        if (old.needsConverting(entries)) {
            entries.add(save(old.convert(context())));
        }
        List<ConversationLine> lines = merge(entries);
        if (old.isFinished()) {
            return lines;
        }
        List<SaidLine> due = new RoundNarration(mock, round, item, lines).due();
        if (due.isEmpty()) {
            return lines;
        }
        entries.add(save(new SavedLines(0, due)));
        return merge(entries);
    }

    /// For a conversation that nobody has opened since an upgrade or an import.
    public void convertIfNew() {
        if (store().all(key()).isEmpty()) {
            lines();
        }
    }

    private ResultStore<SavedLines> store() {
        return mock.user().journal().results(RoundEntries.LINES);
    }

    private String key() {
        return round.conversation(item.index());
    }

    /// An exercise that's missing from the content may come back.
    private SavedLines save(SavedLines lines) {
        return mock.exercise(item).isEmpty() ? lines : store().keep(key(), lines, lines::equals, round.startedAt());
    }

    private OldConversation.Context context() {
        return new OldConversation.Context(
                mock.user().journal(),
                mock.sessions().scores(),
                mock.problem(item),
                mock.brief(round, item),
                () -> new RoundNarration(mock, round, item, List.of()).basics());
    }

    /// Of two lines with the same id, the older one counts.
    private List<ConversationLine> merge(List<SavedLines> entries) {
        var work = new CandidateWork(mock, round, item);
        List<ConversationLine> lines = new ArrayList<>(new MessageLines(
                        item, number -> work.find(Brief::facts, number).map(InterviewerNotes.Question::question))
                .lines());
        Set<String> ids = new HashSet<>();
        OldConversation.current(entries).stream()
                .flatMap(entry -> entry.lines().stream())
                .filter(line -> !line.withMessage() || item.hasMessage(line.after()))
                .filter(line -> ids.add(line.id()))
                .forEach(line -> lines.add(ConversationLine.of(line)));
        lines.sort(Comparator.comparingInt(ConversationLine::seq));
        return lines;
    }
}
