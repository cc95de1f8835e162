package onsite.app.platform.store;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.app.platform.store.Draft.Earlier;
import onsite.app.platform.store.Draft.Origin;
import onsite.app.platform.store.Draft.Saved;
import onsite.app.platform.store.Draft.Text;
import onsite.app.platform.store.erasure.ErasureFilter;
import onsite.exercise.Submission;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.result.RowView;
import org.jdbi.v3.core.statement.SqlStatement;
import org.jdbi.v3.core.statement.Update;

/// Stores one person's drafts and their earlier versions.
///
/// The last write wins. The text that it replaces is kept as an earlier version if the user may want it back: after a
/// pause, after a block was deleted, or if the writer hadn't seen it.
public final class DraftStore {
    /// How many earlier versions of a draft are kept.
    public static final int EARLIER_MAX = 20;

    private static final Duration PAUSE = Duration.ofMinutes(2);
    private static final int BLOCK_CHARACTERS = 100;
    private static final String DRAFTS =
            "select place, language, source, stated_time, at, version, writer, edit from drafts"
                    + " where person = :person and version is not null ";
    private static final String OF_EDITOR = "where person = :person and place = :place and language = :language ";
    private static final String EARLIER = "from drafts " + OF_EDITOR + "and version is null ";

    private final Store store;
    private final PersonId person;

    DraftStore(Store store, PersonId person) {
        this.store = store;
        this.person = person;
    }

    /// @param base the version that the text started from; 0 for none
    /// @param before other texts since the last save that belong among the earlier versions, oldest
    ///   first
    public Saved save(DraftKey editor, Text text, Origin origin, long base, List<Text> before, Instant at) {
        return store.write(person, handle -> {
            // A text that was discarded, or lost a conflict, has to outlast the saving of its form.
            boolean setsAside = editor instanceof DraftKey.OfText;
            before.forEach(each -> remember(handle, editor, new Earlier(each, at, setsAside)));
            Optional<Draft> there = find(handle, editor);
            if (there.isEmpty()) {
                return new Saved(replace(handle, editor, text, origin, at), Optional.empty());
            }
            Draft old = there.get();
            boolean sameWriter = origin.writer().equals(old.origin().writer());
            long edits = origin.edit() - old.origin().edit();
            if (sameWriter && edits < 0) {
                // A later save arrived first. If the draft was closed, the page has yet to see that version.
                return new Saved(setsAside && isBlank(old.text()) ? base : old.version(), Optional.empty());
            }
            if (text.equals(old.text())) {
                if (sameWriter) { // or an earlier edit that arrives late would count as newer
                    update(handle, editor, "update drafts set edit = :edit " + OF_EDITOR + "and version is not null")
                            .bind("edit", origin.edit())
                            .execute();
                }
                return new Saved(old.version(), Optional.empty());
            }
            // Two tabs of a browser are the same writer, and may both have typed at once.
            boolean seen = sameWriter ? edits > 0 : base == old.version();
            var earlier =
                    new Earlier(old.text(), old.at(), setsAside && (!seen || isAside(handle, editor, old.text())));
            if (!seen || isPause(old.at(), at) || removesBlock(old.text(), text)) {
                remember(handle, editor, earlier);
            }
            return new Saved(replace(handle, editor, text, origin, at), seen ? Optional.empty() : Optional.of(earlier));
        });
    }

    private boolean isAside(Handle handle, DraftKey editor, Text text) {
        return earlier(handle, editor).stream()
                .anyMatch(each -> each.aside() && each.text().equals(text));
    }

    /// Setting the clock back also counts as a pause. That only costs one extra version.
    private static boolean isPause(Instant before, Instant now) {
        return Duration.between(before, now).abs().compareTo(PAUSE) > 0;
    }

    private static boolean removesBlock(Text before, Text now) {
        String old = before.source();
        String text = now.source();
        int most = Math.min(old.length(), text.length());
        int start = 0;
        while (start < most && old.charAt(start) == text.charAt(start)) {
            start++;
        }
        int end = 0;
        while (end < most - start && old.charAt(old.length() - 1 - end) == text.charAt(text.length() - 1 - end)) {
            end++;
        }
        return old.length() - start - end >= BLOCK_CHARACTERS;
    }

    public Optional<Draft> find(DraftKey editor) {
        return store.read(handle -> find(handle, editor));
    }

    /// The drafts of a round, most recently edited first.
    public List<Draft> of(SessionId session) {
        return under(session + "/");
    }

    /// The drafts whose places begin with a prefix, most recently edited first.
    ///
    /// @param prefix without `%` and `_`
    public List<Draft> under(String prefix) {
        return store.read(handle -> LenientRowReader.list(
                handle.createQuery(DRAFTS + "and place like :places order by version desc")
                        .bind("person", person.n())
                        .bind("places", prefix + "%"),
                DraftStore::draft));
    }

    /// Replaces a draft with a text that didn't come from a page. Open pages see it as another writer's.
    public void overwrite(DraftKey key, String text, Instant at) {
        save(key, Text.of(text), Origin.UNKNOWN, 0, List.of(), at);
    }

    /// Adds a text to the earlier versions of a form's draft, where it outlasts the saving of the form.
    public void setAside(DraftKey.OfText key, String text, Instant at) {
        store.write(person, handle -> {
            remember(handle, key, new Earlier(Text.of(text), at, true));
            return find(handle, key)
                    .map(Draft::version)
                    .orElseGet(() -> replace(handle, key, Text.of(""), Origin.UNKNOWN, at));
        });
    }

    /// Empties a draft whose text is in the journal now, and deletes the versions that led to it. The row stays,
    /// so that neither a late save nor an old export brings the text back.
    ///
    /// @param isDone false for a draft that was edited again meanwhile, which stays
    public void close(DraftKey.OfText key, Predicate<Draft> isDone, Instant at) {
        store.write(person, handle -> {
            find(handle, key).filter(isDone).ifPresent(old -> {
                update(handle, key, "delete " + EARLIER + "and aside = 0").execute();
                var next = new Origin(old.origin().writer(), old.origin().edit() + 1);
                replace(handle, key, Text.of(""), next, at);
            });
            return true;
        });
    }

    /// The earlier versions of a draft, newest first.
    public List<Earlier> earlier(DraftKey editor) {
        return store.read(handle -> earlier(handle, editor));
    }

    /// @param prefix of the drafts' places, without `%` and `_`
    public void deleteEarlier(String prefix) {
        String delete = "delete from drafts where person = ? and place like ? and version is null";
        store.update(person, delete, person.n(), prefix + "%");
    }

    private Optional<Draft> find(Handle handle, DraftKey editor) {
        return LenientRowReader.first(
                at(editor, handle.createQuery(DRAFTS + "and place = :place and language = :language")),
                DraftStore::draft);
    }

    private List<Earlier> earlier(Handle handle, DraftKey editor) {
        String query = "select source, stated_time, at, aside " + EARLIER + "order by n desc limit " + EARLIER_MAX;
        return LenientRowReader.list(
                at(editor, handle.createQuery(query)),
                row -> new Earlier(
                        text(row), row.getColumn("at", Instant.class), row.getColumn("aside", Integer.class) == 1));
    }

    private static Draft draft(RowView row) {
        return new Draft(
                editor(row),
                row.getColumn("version", Long.class),
                text(row),
                new Origin(row.getColumn("writer", String.class), row.getColumn("edit", Long.class)),
                row.getColumn("at", Instant.class));
    }

    /// @throws RuntimeException if the row isn't a valid draft
    public static void check(RowView row) {
        editor(row);
        String source = text(row).source();
        if (source.getBytes(StandardCharsets.UTF_8).length > Submission.SOURCE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "'source' must be text of at most " + Submission.SOURCE_BYTES_MAX / 1024 + " KB");
        }
    }

    private static DraftKey editor(RowView row) {
        String place = row.getColumn("place", String.class);
        String language = row.getColumn("language", String.class);
        return DraftKey.OfText.LANGUAGE_ID.equals(language)
                ? new DraftKey.OfText(place)
                : DraftKey.at(place, ColumnCodecs.language(language));
    }

    private static Text text(RowView row) {
        return new Text(
                row.getColumn("source", String.class),
                ColumnCodecs.readGrowth(row.getColumn("stated_time", String.class)));
    }

    private <S extends SqlStatement<S>> S at(DraftKey editor, S statement) {
        return statement
                .bind("person", person.n())
                .bind("place", editor.place())
                .bind("language", editor.languageId());
    }

    private Update update(Handle handle, DraftKey editor, String statement) {
        return at(editor, handle.createUpdate(statement));
    }

    private Update update(Handle handle, DraftKey editor, String statement, Text text) {
        return update(handle, editor, statement)
                .bind("source", text.source())
                .bind("stated", ColumnCodecs.growth(text.statedTime()));
    }

    /// @return the new version
    private long replace(Handle handle, DraftKey editor, Text text, Origin origin, Instant at) {
        long version = handle.select("select coalesce(max(version), 0) + 1 from drafts where person = ?", person.n())
                .mapTo(Long.class)
                .one();
        update(handle, editor, "delete from drafts " + OF_EDITOR + "and version is not null")
                .execute();
        String insert = "insert into drafts (person, place, language, source, stated_time, at, version, writer, edit)"
                + " values (:person, :place, :language, :source, :stated, :at, :version, :writer, :edit)";
        update(handle, editor, insert, text)
                .bind("at", at)
                .bind("version", version)
                // A program that sends no writer counts as a new writer each time.
                .bind("writer", origin.writer().isEmpty() ? "v" + version : origin.writer())
                .bind("edit", origin.edit())
                .execute();
        return version;
    }

    /// Makes a text the newest of the earlier versions, which never contain the same text twice.
    private void remember(Handle handle, DraftKey editor, Earlier earlier) {
        Text text = earlier.text();
        if (isBlank(text)) {
            return;
        }
        String forget =
                "delete " + EARLIER + "and source = :source and coalesce(stated_time, '') = coalesce(:stated, '')";
        String insert = "insert into drafts (person, place, language, source, stated_time, at, aside)"
                + " values (:person, :place, :language, :source, :stated, :at, :aside)";
        String newest = "select n " + EARLIER + "order by n desc limit " + EARLIER_MAX;
        update(handle, editor, forget, text).execute();
        update(handle, editor, insert, text)
                .bind("at", earlier.at())
                .bind("aside", earlier.aside() ? 1 : 0)
                .execute();
        update(handle, editor, "delete " + EARLIER + "and n not in (" + newest + ")")
                .execute();
    }

    /// Imports the drafts from another database, oldest edit first.
    ///
    /// @return how many added a new text
    public int copy(DraftStore from) {
        ErasureFilter erased = store.journal(person).erasures().filter();
        return (int) from.all().stream()
                .filter(draft -> !isErased(erased, draft.editor(), draft.at()))
                .filter(draft -> copy(
                        draft,
                        from.earlier(draft.editor()).stream()
                                .filter(each -> !isErased(erased, draft.editor(), each.at()))
                                .toList()))
                .count();
    }

    private static boolean isErased(ErasureFilter erased, DraftKey key, Instant at) {
        return erased.coversDraft(key.place(), at.toEpochMilli());
    }

    private List<Draft> all() {
        return store.read(handle -> LenientRowReader.list(
                handle.createQuery(DRAFTS + "order by version").bind("person", person.n()), DraftStore::draft));
    }

    /// The number that [#copy(DraftStore)] would return.
    public int countNew(DraftStore from) {
        ErasureFilter erased = store.journal(person).erasures().filter();
        return (int) from.all().stream()
                .filter(draft -> !isErased(erased, draft.editor(), draft.at()) && isNew(draft, from))
                .count();
    }

    private boolean isNew(Draft draft, DraftStore from) {
        Optional<Draft> here = find(draft.editor());
        if (here.isEmpty()) {
            return isWorthCounting(draft);
        }
        return !here.get().text().equals(draft.text())
                && !isClosedAfter(here.get(), draft)
                && (continues(draft, from.earlier(draft.editor()), here.get())
                        || isUnseen(draft.text(), earlier(draft.editor())));
    }

    private static boolean isClosedAfter(Draft here, Draft imported) {
        return here.editor() instanceof DraftKey.OfText
                && isBlank(here.text())
                && !imported.at().isAfter(here.at());
    }

    private static boolean continues(Draft draft, List<Earlier> before, Draft here) {
        boolean descends = isBlank(here.text())
                || before.stream().anyMatch(each -> !each.aside() && each.text().equals(here.text()));
        return descends && draft.at().isAfter(here.at());
    }

    private static boolean isUnseen(Text text, List<Earlier> versions) {
        return !isBlank(text) && versions.stream().noneMatch(each -> each.text().equals(text));
    }

    /// An imported draft replaces the local one only if it descends from it and is newer. Otherwise its text
    /// becomes an earlier version.
    private boolean copy(Draft draft, List<Earlier> before) {
        return store.write(person, to -> {
            DraftKey editor = draft.editor();
            Optional<Draft> found = find(to, editor);
            if (found.isEmpty()) {
                before.reversed().forEach(each -> remember(to, editor, each));
                replace(to, editor, draft.text(), Origin.UNKNOWN, draft.at());
                return isWorthCounting(draft);
            }
            Draft here = found.get();
            if (here.text().equals(draft.text()) || isClosedAfter(here, draft)) {
                return false;
            }
            if (continues(draft, before, here)) {
                remember(to, editor, new Earlier(here.text(), here.at()));
                before.stream()
                        .takeWhile(each -> !each.text().equals(here.text()))
                        .toList()
                        .reversed()
                        .forEach(each -> remember(to, editor, each));
                replace(to, editor, draft.text(), Origin.UNKNOWN, draft.at());
                return true;
            }
            boolean isNew = isUnseen(draft.text(), earlier(to, editor));
            if (isNew) {
                remember(to, editor, new Earlier(draft.text(), draft.at(), true));
            }
            return isNew;
        });
    }

    /// A closed draft is only a mark.
    private static boolean isWorthCounting(Draft draft) {
        return draft.editor() instanceof DraftKey.OfCode || !isBlank(draft.text());
    }

    private static boolean isBlank(Text text) {
        return text.source().isBlank();
    }
}
