package onsite.app.interview.reading;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.answers.SubjectSource;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.ReadingStore;
import onsite.app.platform.store.Journal;
import onsite.rubrics.ChatReading;
import onsite.rubrics.Reader;
import onsite.rubrics.Reading;

/// Finds subjects, and stores each step of their readings. Thread-safe.
public record ReadingService(AppContext app, List<SubjectSource> sources) {
    /// Longer than any reply, even with a chat's prose around it.
    public static final int REPLY_MAX = 200_000;

    /// @throws RefusalException if the person has no such subject
    public Subject subject(UserContext user, String kind, String id) {
        return find(user, kind, id)
                .orElseThrow(
                        () -> Refusals.notFound("Nothing to read", "There are no finished answers at this address."));
    }

    public Optional<Subject> find(UserContext user, String kind, String id) {
        return sources.stream()
                .filter(source -> source.kind().equals(kind))
                .findFirst()
                .flatMap(source -> source.find(user, id));
    }

    /// Applies a step to the current reading in one transaction, so that a double click can't take it twice.
    public Reading update(UserContext user, Subject subject, UnaryOperator<Reading> step) {
        Journal journal = user.journal();
        journal.inTransaction(() -> {
            Reading before = subject.reading(journal);
            Reading after = step.apply(before);
            if (!after.equals(before)) {
                new ReadingStore(journal).put(subject.key(), after, app.now());
            }
        });
        return subject.reading(journal);
    }

    /// Takes the reply of a chat or an app, unless the words have been read meanwhile.
    ///
    /// @return empty if the text isn't a reply to the current request
    public Optional<Reading> takeReply(UserContext user, Subject subject, String text, Reader reader) {
        Reading before = subject.reading(user.journal());
        return before.status() != Reading.Status.UNREAD
                ? Optional.of(before)
                : new ChatReading(before).take(text, reader).map(after -> replace(user, subject, before, after));
    }

    /// Stores the result of slow work, unless the reading or the answers have changed since it began. It would bring
    /// back a transcript that was deleted meanwhile.
    Reading replace(UserContext user, Subject subject, Reading before, Reading after) {
        String[] key = subject.key().split("/", 2);
        boolean unchanged = find(user, key[0], key[1])
                .filter(now -> !now.transcribing() && now.answers().equals(subject.answers()))
                .isPresent();
        return update(user, subject, now -> unchanged && now.equals(before) ? after : now);
    }
}
