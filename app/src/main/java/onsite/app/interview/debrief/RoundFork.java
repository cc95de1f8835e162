package onsite.app.interview.debrief;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import onsite.app.interview.mock.CandidateWork;
import onsite.app.interview.mock.CodeSnapshots;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockEventLog.Event;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SessionId;
import onsite.interviewer.SaidLine;
import onsite.interviewer.SavedLines;

/// Copies a round up to a moment. Call it in a transaction.
///
/// The copies keep their times and sequence numbers, so that they still match the round's submissions and lines.
record RoundFork(MockUserContext mock, RoundState round, Instant moment) {

    /// These are stored right after the message that caused them.
    private static final Set<Class<? extends MockEvent>> CONSEQUENCES =
            Set.of(MockEvent.Stage.class, MockEvent.Withdrawn.class);

    private Journal journal() {
        return mock.user().journal();
    }

    /// Returns the new round's URL.
    String inRound() {
        SessionId id = SessionId.next(mock.app().random());
        List<Event> kept = kept();
        for (Event event : kept) {
            MockEvent body = event.body() instanceof RoundPlan plan ? plan.withoutLoop() : event.body();
            new MockEventLog(journal()).append(id, body, event.at());
        }
        RoundState fork = markAsRetry(id);
        for (RoundExerciseState item : fork.items()) {
            RoundExerciseState original = round.items().get(item.index());
            copyLinesAndSnapshots(fork, original, kept.size());
            new ExerciseTimeline(mock, round, original)
                    .codeAt(moment)
                    .ifPresent(new CandidateWork(mock, fork, item)::restore);
        }
        return fork.address();
    }

    /// For an interview on its own page, which gets a round to itself. Returns the new interview's URL.
    String onOwnPage(RoundExerciseState item) {
        SessionId id = mock.sessions()
                .begin(RoundPlan.single(
                        item.plan().type(), item.exercise(), item.plan().minutes()));
        markAsRetry(id);
        String address = mock.ownConversation(round, item).orElseThrow().retry(moment, id.text());
        mock.sessions().ownRooms().enter(id.text(), item.plan(), address);
        return address;
    }

    private RoundState markAsRetry(SessionId id) {
        new MockEventLog(journal())
                .append(
                        id,
                        new MockEvent.Retried(round.id(), moment.toEpochMilli()),
                        mock.app().now());
        return mock.sessions().round(id).orElseThrow();
    }

    private List<Event> kept() {
        List<Event> events = new MockEventLog(journal()).of(round.id());
        int end = 1;
        while (events.get(end).at().isBefore(moment)
                || CONSEQUENCES.contains(events.get(end).body().getClass())) {
            end++;
        }
        while (leadsUpToMessage(events, end - 1)) {
            end--;
        }
        return events.subList(0, end);
    }

    /// The text in the answer box, and the first pieces of a spoken message, are part of the message.
    private boolean leadsUpToMessage(List<Event> events, int seq) {
        Event event = events.get(seq);
        if (event.body() instanceof MockEvent.Withdrawn) {
            return leadsUpToMessage(events, seq - 1);
        }
        boolean isMessage = event.body() instanceof MockEvent.Asked;
        boolean isReplaced = isMessage && round.items().stream().noneMatch(item -> item.hasMessage(seq));
        return isReplaced
                || event.as(MockEvent.Notes.class)
                        .filter(notes -> !notes.text().isEmpty())
                        .isPresent();
    }

    private void copyLinesAndSnapshots(RoundState fork, RoundExerciseState item, int events) {
        String from = round.conversation(item.index());
        String to = fork.conversation(item.index());
        // A line about a submission in the shared editor has the number of an earlier event.
        Set<String> earlier = new ExerciseTimeline(mock, round, item).linesBefore(moment);
        List<SaidLine> lines = journal().results(RoundEntries.LINES).all(from).stream()
                .flatMap(saved -> saved.lines().stream())
                .filter(line -> line.after() < events && earlier.contains(line.id()))
                .toList();
        journal().results(RoundEntries.LINES).keep(to, new SavedLines(0, lines), _ -> false, fork.startedAt());
        new CodeSnapshots(journal())
                .all(from)
                .headMap(events)
                .forEach((turn, code) -> new CodeSnapshots(journal())
                        .keep(to, turn, code, mock.app().now()));
    }
}
