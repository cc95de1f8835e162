package onsite.app.platform.schedule;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import onsite.app.platform.store.BatchWriter;
import onsite.app.platform.store.EntryRow;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.LinkedKind;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.erasure.Tombstones;
import onsite.career.application.Application;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.ApplicationStage;
import onsite.career.application.CalendarEventIds;
import onsite.career.application.EmailType;
import onsite.career.application.TrackedApplication;
import onsite.career.application.TrackedApplication.Change;
import onsite.exercise.text.HumanFormat;

/// Stores a person's job applications. Each entry is one change: correcting its date replaces it, and undoing removes
/// it.
public final class ApplicationStore {
    public static final JournalEntryKind<StoredChange> KIND =
            JournalEntryKind.of("application", StoredChange.class, Trait.WRITTEN);

    public static final int LINE_MAX = 100;
    public static final int NOTES_MAX = 100_000;

    private final Store store;
    private final PersonId person;
    private final JournalEntries<StoredChange> changes;

    public ApplicationStore(Journal journal) {
        this.store = journal.store();
        this.person = journal.person();
        this.changes = journal.entries(KIND);
    }

    /// @param after the application's state after the change
    /// @param sent the email that the person sent
    /// @param at identifies the change within its application
    /// @param on the day on which it happened, if they corrected it
    /// @param events the [CalendarEventIds] of its dates; empty if they go by position
    record StoredChange(
            Application after,
            Optional<EmailType> sent,
            Instant at,
            Optional<LocalDate> on,
            Optional<List<Integer>> events) {
        StoredChange(Application after, Optional<EmailType> sent, Instant at, Optional<LocalDate> on) {
            this(after, sent, at, on, Optional.empty());
        }

        /// Ignores numbers that don't fit the dates, because people edit exports.
        private List<Integer> numbers() {
            return events.map(all ->
                            all.stream().filter(Objects::nonNull).distinct().toList())
                    .filter(all -> all.size() == after.dates().size())
                    .orElseGet(() -> CalendarEventIds.byPosition(after));
        }
    }

    private static String id(SubmissionId application, Instant change) {
        return id(application.text(), change);
    }

    static String id(String application, Instant change) {
        return application + "/" + change.toEpochMilli();
    }

    private Map<SubmissionId, List<StoredChange>> entered() {
        Map<SubmissionId, List<StoredChange>> entered = new LinkedHashMap<>();
        changes.current().stream()
                .sorted(Comparator.comparing(entry -> entry.body().at()))
                .forEach(entry -> SubmissionId.of(LinkedKind.application(entry.id()))
                        .ifPresent(id -> entered.computeIfAbsent(id, _ -> new ArrayList<>())
                                .add(entry.body())));
        return entered;
    }

    /// In insertion order.
    ///
    /// @param zone for converting timestamps to dates
    public List<TrackedApplication> all(ZoneId zone) {
        return changes.cached(zone, () -> tracked(zone));
    }

    /// Cached until something changes, so that pages share its follow-ups.
    public ApplicationBoard board(ZoneId zone, LocalDate today) {
        return changes.cached(List.of(zone, "board"), SingleEntryCache<ApplicationBoard>::new)
                .get(today, () -> new ApplicationBoard(all(zone), today));
    }

    /// Grows with every change to any application, and with every undo. An erasure doesn't lower it.
    public int revision() {
        return changes.count() + store.journal(person).erasures().revisions();
    }

    private List<TrackedApplication> tracked(ZoneId zone) {
        return entered().entrySet().stream()
                .map(each -> new TrackedApplication(each.getKey().text(), dated(each.getValue(), zone)))
                .toList();
    }

    /// Applies the dates that the person entered, and clamps earlier changes so that none comes after them.
    private static List<Change> dated(List<StoredChange> entered, ZoneId zone) {
        List<Change> changes = new ArrayList<>();
        LocalDate latest = LocalDate.MAX;
        for (StoredChange each : entered.reversed()) {
            LocalDate said = each.on().orElse(LocalDate.ofInstant(each.at(), zone));
            LocalDate on = said.isAfter(latest) ? latest : said;
            changes.add(new Change(each.after(), each.sent(), each.at(), on, each.numbers()));
            if (each.on().isPresent()) {
                latest = on;
            }
        }
        return changes.reversed();
    }

    /// Adds an application, or changes it.
    ///
    /// @param sent the email that the person sent, if that's the change
    public void add(SubmissionId id, Application after, Optional<EmailType> sent, Instant now) {
        store.inTransaction(person, () -> {
            Optional<StoredChange> last = changes.current(id.text() + "/").stream()
                    .map(JournalEntry::body)
                    .max(Comparator.comparing(StoredChange::at));
            // Changes keep their order even if the clock was set back.
            Instant at = last.map(each -> each.at().plusMillis(1))
                    .filter(now::isBefore)
                    .orElse(now);
            Optional<List<Integer>> events =
                    last.map(each -> CalendarEventIds.after(each.after().dates(), each.numbers(), after.dates()));
            changes.put(id(id, at), new StoredChange(after, sent, at, Optional.empty(), events), at);
        });
    }

    /// Adds an application that the person sent on some day.
    public void begin(SubmissionId id, Application application, Optional<LocalDate> on, Instant now) {
        changes.put(id(id, now), new StoredChange(application, Optional.empty(), now, on), now);
    }

    /// An imported application.
    ///
    /// @param on the day on which the person sent it, or saved it
    /// @param since the day on which it reached its stage or ended, if known
    public record ImportedApplication(Application application, LocalDate on, Optional<LocalDate> since) {
        /// Its state on the day it was sent.
        private Application sent() {
            ApplicationStage first =
                    application.stage() == ApplicationStage.SAVED ? ApplicationStage.SAVED : ApplicationStage.APPLIED;
            return application.at(first).with(application.dates());
        }

        /// Whether its stage or outcome has changed since it was sent.
        public boolean hasMoved() {
            return !sent().equals(application);
        }
    }

    /// Adds the applications that aren't there yet, as an import that can be undone.
    ///
    /// @param key is equal for two applications for the same job
    /// @return those that it added
    public List<ImportedApplication> addMissing(
            List<ImportedApplication> all,
            Function<Application, String> key,
            ZoneId zone,
            Instant now,
            RandomGenerator random) {
        return BatchWriter.write(store, person, batch -> {
            List<ImportedApplication> missing = missing(all, key, zone);
            if (!missing.isEmpty()) {
                String title = HumanFormat.count(missing.size(), "application");
                Instant at = store.journal(person).imports().begin(title, now).at();
                missing.forEach(
                        each -> rows(SubmissionId.next(now, random), each, at).forEach(batch::insert));
            }
            return missing;
        });
    }

    /// People apply for the same job again, so each stored application matches only one imported one: the one with
    /// its date, or else the first that's left.
    private List<ImportedApplication> missing(
            List<ImportedApplication> all, Function<Application, String> key, ZoneId zone) {
        Map<String, List<LocalDate>> stored = new HashMap<>();
        Function<Application, List<LocalDate>> dates =
                job -> stored.computeIfAbsent(key.apply(job), _ -> new ArrayList<>());
        all(zone)
                .forEach(each ->
                        dates.apply(each.now()).add(each.changes().getFirst().on()));
        List<ImportedApplication> unmatched = new ArrayList<>();
        for (ImportedApplication each : all) {
            if (!dates.apply(each.application()).remove(each.on())) {
                unmatched.add(each);
            }
        }
        List<ImportedApplication> missing = new ArrayList<>();
        for (ImportedApplication each : unmatched) {
            List<LocalDate> left = dates.apply(each.application());
            if (left.isEmpty()) {
                missing.add(each);
            } else {
                left.removeLast();
            }
        }
        return missing;
    }

    private static List<EntryRow> rows(SubmissionId id, ImportedApplication listed, Instant now) {
        EntryRow sent = row(id, listed.sent(), Optional.of(listed.on()), now);
        return listed.hasMoved()
                ? List.of(sent, row(id, listed.application(), listed.since(), now.plusMillis(1)))
                : List.of(sent);
    }

    private static EntryRow row(SubmissionId id, Application after, Optional<LocalDate> on, Instant at) {
        String body = KIND.write(new StoredChange(after, Optional.empty(), at, on));
        return new EntryRow(KIND.word(), id(id, at), body, at.toEpochMilli());
    }

    /// Corrects the day on which a change happened.
    ///
    /// @param change its time
    public void date(SubmissionId id, Instant change, LocalDate on, Instant now) {
        changes.find(id(id, change))
                .map(JournalEntry::body)
                .ifPresent(each -> changes.put(
                        id(id, change),
                        new StoredChange(each.after(), each.sent(), change, Optional.of(on), each.events()),
                        now));
    }

    /// Undoes a change. Idempotent.
    ///
    /// @param change its time
    public void undo(SubmissionId id, Instant change, Instant now) {
        changes.remove(id(id, change), now);
    }

    /// The company of an application that was removed by undoing its only change; otherwise empty.
    public Optional<String> removed(SubmissionId id, Instant change) {
        return changes.find(id(id, change))
                .filter(_ -> changes.current(id.text() + "/").isEmpty())
                .map(entry -> entry.body().after().company());
    }

    /// Brings back an application that's [#removed]. Idempotent.
    public void restore(SubmissionId id, Instant change, Instant now) {
        if (removed(id, change).isPresent()) {
            changes.restore(id(id, change), now);
        }
    }

    /// Brings back the first change of an application whose changes were all undone.
    void restore(String application, Instant now) {
        changes.rows("and id like :ids order by id", Map.of("ids", application + "/%")).stream()
                .findFirst()
                .ifPresent(first -> changes.restore(first.id(), now));
    }

    /// Brings back the applications that a backup has, and that were removed here. If only some of an application's
    /// changes were undone, they stay undone.
    ///
    /// @return how many applications came back
    public int undelete(ApplicationStore backup, Instant now) {
        Set<String> kept = ids();
        for (JournalEntry<StoredChange> change : backup.changes.current()) {
            if (!kept.contains(LinkedKind.application(change.id()))) {
                changes.restore(change.id(), now);
            }
        }
        return ids().size() - kept.size();
    }

    private Set<String> ids() {
        return changes.current().stream()
                .map(entry -> LinkedKind.application(entry.id()))
                .collect(Collectors.toSet());
    }

    /// Restores an application whose changes were all undone.
    public static final class Undoing implements Tombstones {
        @Override
        public boolean restore(Journal journal, Erasable thing, Instant now) {
            new ApplicationStore(journal).restore(thing.id(), now);
            return true;
        }
    }
}
