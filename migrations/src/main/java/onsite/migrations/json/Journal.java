package onsite.migrations.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One person's rows. A rewritten entry keeps its number and its time, which markers and receipts refer to.
public record Journal(Database database, long person) {
    private static final String SUBMISSIONS = "select s.id, s.exercise, s.language, s.files, s.at, j.explained"
            + " from submissions s left join judgements j on j.submission = s.id where s.person = ? and ";

    public record Entry(long n, String id, ObjectNode body, Instant at) {}

    /// @param files JSON
    /// @param explained whether it has its verdict, and nothing more will be measured
    public record Submitted(String id, String exercise, String language, String files, Instant at, boolean explained) {}

    public record Draft(String language, String source, Instant at) {}

    /// Oldest first, without tombstones and rows that aren't JSON.
    public List<Entry> entries(String kind) {
        return select("kind = ?", kind);
    }

    public List<Entry> entries(String kind, String id) {
        return select("kind = ? and id = ?", kind, id);
    }

    /// The latest version; empty if a tombstone follows it.
    public Optional<Entry> current(String kind, String id) {
        String query =
                "select n, body, at from entries where person = ? and kind = ? and id = ? order by at desc, n desc limit 1";
        return database
                .list(
                        query,
                        row -> entry(
                                row.getLong(1), id, Objects.requireNonNullElse(row.getString(2), ""), row.getLong(3)),
                        person,
                        kind,
                        id)
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    /// @param places an SQL pattern
    public Optional<Draft> latestDraft(String places) {
        String query =
                "select language, source, at from drafts where person = ? and place like ? and version is not null order by at desc, n desc limit 1";
        return database
                .list(
                        query,
                        row -> new Draft(row.getString(1), row.getString(2), Instant.ofEpochMilli(row.getLong(3))),
                        person,
                        places)
                .stream()
                .findFirst();
    }

    /// @param ids an SQL pattern
    public List<Entry> entriesLike(String kind, String ids) {
        return select("kind = ? and id like ?", kind, ids);
    }

    /// The events of each session, by its id.
    public Map<String, List<Entry>> sessions(String kind) {
        return entries(kind).stream()
                .collect(Collectors.groupingBy(Entry::id, LinkedHashMap::new, Collectors.toList()));
    }

    private List<Entry> select(String condition, Object... values) {
        String query = "select n, id, body, at from entries where person = " + person + " and body is not null and "
                + condition + " order by at, n";
        return database
                .list(query, row -> entry(row.getLong(1), row.getString(2), row.getString(3), row.getLong(4)), values)
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Entry> entry(long n, String id, String body, long at) {
        return Json.object(body).map(json -> new Entry(n, id, json, Instant.ofEpochMilli(at)));
    }

    /// @param change changes a copy of the entry's record in place
    public void rewrite(Entry entry, Consumer<ObjectNode> change) {
        Database.changed(entry.body(), change).ifPresent(body -> replace(entry, body));
    }

    public void replace(Entry entry, JsonNode body) {
        database.update("update entries set body = ? where n = ?", body.toString(), entry.n());
    }

    public void changeKind(Entry entry, String kind) {
        database.update("update entries set kind = ? where n = ?", kind, entry.n());
    }

    public void delete(Entry entry) {
        database.update("delete from entries where n = ?", entry.n());
    }

    /// Tombstones and damaged rows go, too.
    public void deleteAll(String kind) {
        database.update("delete from entries where person = ? and kind = ?", person, kind);
    }

    /// Times for an id always increase, so it may get a later one.
    public void append(String kind, String id, JsonNode body, Instant at) {
        long next = entries(kind, id).stream()
                .mapToLong(each -> each.at().toEpochMilli() + 1)
                .reduce(at.toEpochMilli(), Math::max);
        database.update(
                "insert into entries (person, kind, id, body, at) values (?, ?, ?, ?, ?)",
                person,
                kind,
                id,
                body.toString(),
                next);
    }

    public Optional<Submitted> submission(String id) {
        return submissions("s.id = ?", id).stream().findFirst();
    }

    /// Those that ran on all tests, oldest first.
    public List<Submitted> submissions(String exercise, Instant from, Instant to) {
        return submissions(
                "s.exercise = ? and s.scope = 'all' and s.at between ? and ? order by s.at, s.n",
                exercise,
                from.toEpochMilli(),
                to.toEpochMilli());
    }

    private List<Submitted> submissions(String condition, Object... values) {
        return database.list(
                SUBMISSIONS + condition,
                row -> new Submitted(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        Instant.ofEpochMilli(row.getLong(5)),
                        row.getInt(6) == 1),
                Stream.concat(Stream.of(person), Stream.of(values)).toArray());
    }

    public Optional<ObjectNode> judgement(String submission) {
        return database.judgement(submission);
    }
}
