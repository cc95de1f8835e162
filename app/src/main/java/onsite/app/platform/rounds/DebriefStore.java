package onsite.app.platform.rounds;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.erasure.SpeechEraser;
import onsite.debrief.CoachLine;
import onsite.debrief.Debrief;
import onsite.debrief.Reader;
import onsite.exercise.interview.Grade;

/// One person's debriefs, and their conversations with the coach, by subject, such as `round/ID`. Both may repeat a
/// recording, so only the newest row stays, as in [TranscriptStore].
public record DebriefStore(Journal journal) {

    public static final JournalEntryKind<Debrief> KIND =
            JournalEntryKind.of("debrief", Debrief.class, Trait.HOLDS_SPEECH);
    public static final JournalEntryKind<Conversation> COACH =
            JournalEntryKind.of("coach", Conversation.class, Trait.HOLDS_SPEECH);

    /// @param lines oldest first
    public record Conversation(List<CoachLine> lines) {

        public Conversation {
            lines = List.copyOf(lines);
        }
    }

    /// By subject.
    public Map<String, Debrief> all() {
        JournalEntries<Debrief> entries = journal.entries(KIND);
        return entries.cached(
                "by subject",
                () -> entries.current().stream()
                        .collect(Collectors.toUnmodifiableMap(JournalEntry::id, JournalEntry::body)));
    }

    public Optional<Debrief> find(String subject) {
        return Optional.ofNullable(all().get(subject));
    }

    public boolean isGradedByFriend(String subject) {
        return find(subject)
                .flatMap(Debrief::reader)
                .filter(reader -> reader.delivery() == Reader.Delivery.FRIEND)
                .isPresent();
    }

    public Optional<Grade> friendsGrade(String subject) {
        return find(subject).filter(_ -> isGradedByFriend(subject)).flatMap(Debrief::grade);
    }

    public void put(String subject, Debrief debrief, Instant at) {
        replace(KIND, subject, debrief, at);
    }

    public List<CoachLine> conversation(String subject) {
        return journal.entries(COACH)
                .find(subject)
                .filter(entry -> !entry.removed())
                .map(entry -> entry.body().lines())
                .orElse(List.of());
    }

    public void add(String subject, List<CoachLine> lines, Instant at) {
        journal.inTransaction(() -> replace(
                COACH,
                subject,
                new Conversation(Stream.concat(conversation(subject).stream(), lines.stream())
                        .toList()),
                at));
    }

    /// Erases what a reader or the coach wrote, because it may repeat a transcript. The grade stays.
    public void eraseText(String subject, Instant at) {
        journal.inTransaction(() -> {
            find(subject).ifPresent(debrief -> put(subject, debrief.withText(""), at));
            List<CoachLine> lines = conversation(subject);
            if (!lines.isEmpty()) {
                var own = lines.stream()
                        .filter(line -> line.speaker() == CoachLine.Speaker.CANDIDATE)
                        .toList();
                replace(COACH, subject, new Conversation(own), at);
            }
        });
    }

    private <T> void replace(JournalEntryKind<T> kind, String subject, T body, Instant at) {
        journal.store().write(journal.person(), handle -> {
            journal.entries(kind).put(subject, body, at);
            return SpeechEraser.eraseReplaced(handle, journal.person(), kind.word());
        });
    }
}
