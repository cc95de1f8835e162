package onsite.app.interview.conversation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.ConversationLine;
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
/// Entries get the round's time, so that they're the same on every computer.
public record TranscriptKeeper(MockUserContext mock, RoundState round, RoundExerciseState item) {
    /// In chronological order.
    List<ConversationLine> lines() {
        List<SavedLines> entries = new ArrayList<>(store().all(key()));
        List<ConversationLine> lines = merge(entries);
        if (entries.stream().anyMatch(entry -> entry.events() == SavedLines.FINAL)) {
            return lines;
        }
        List<SaidLine> due = new RoundNarration(mock, round, item, lines).due();
        if (due.isEmpty()) {
            return lines;
        }
        entries.add(save(new SavedLines(0, due)));
        return merge(entries);
    }

    /// For a conversation that nobody has opened.
    public void saveIfNew() {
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

    /// Of two lines with the same id, the older one counts.
    private List<ConversationLine> merge(List<SavedLines> entries) {
        var work = new CandidateWork(mock, round, item);
        // Such an entry has all that was said about its events. Of several, the longest counts.
        Optional<SavedLines> whole = entries.stream()
                .filter(entry -> entry.events() > 0)
                .reduce((older, newer) -> newer.events() > older.events() ? newer : older);
        List<ConversationLine> lines = new ArrayList<>(new MessageLines(
                        item,
                        number -> work.find(Brief::facts, number).map(InterviewerNotes.Question::question),
                        whole.map(SavedLines::events).orElse(0))
                .lines());
        Set<String> ids = new HashSet<>();
        Stream.concat(whole.stream(), entries.stream().filter(entry -> entry.events() == 0))
                .flatMap(entry -> entry.lines().stream())
                .filter(line -> !line.withMessage() || item.hasMessage(line.after()))
                .filter(line -> ids.add(line.id()))
                .forEach(line -> lines.add(ConversationLine.of(line)));
        lines.sort(Comparator.comparingInt(ConversationLine::seq));
        return lines;
    }
}
