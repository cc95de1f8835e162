package onsite.app.platform.modelclient;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.store.DatabaseState;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;

/// Stores what Onsite knows about its language model: check results, consents and usage. It never holds an address, a
/// key or anybody's words. Uncached, so a change applies on every server at once.
public record LanguageModelStore(Store store) {

    private static final String SUMS =
            "coalesce(sum(requests), 0), coalesce(sum(prompt_tokens), 0), coalesce(sum(cached_tokens), 0), coalesce(sum(reply_tokens), 0)";

    /// Empty unless the person's latest answer was about this server.
    public Optional<Boolean> consent(PersonId person, String server) {
        return store.value(
                        Integer.class,
                        "select agrees from model_consents where person = ? and server = ?",
                        person.n(),
                        server)
                .map(agrees -> agrees == 1);
    }

    public void setConsent(PersonId person, String server, boolean agrees) {
        String upsert = "insert into model_consents (person, server, agrees) values (?, ?, ?)"
                + " on conflict (person) do update set server = excluded.server, agrees = excluded.agrees";
        store.update(person, upsert, person.n(), server, agrees ? 1 : 0);
    }

    /// When the person agreed to automatic feedback from this server; empty if they haven't.
    public Optional<Instant> feedbackConsent(PersonId person, String server) {
        return store.value(
                        Long.class,
                        "select since from feedback_consents where person = ? and server = ?",
                        person.n(),
                        server)
                .map(Instant::ofEpochMilli);
    }

    public void setFeedbackConsent(PersonId person, String server, Instant since) {
        String upsert = "insert into feedback_consents (person, server, since) values (?, ?, ?)"
                + " on conflict (person) do update set server = excluded.server, since = excluded.since";
        store.update(person, upsert, person.n(), server, since.toEpochMilli());
    }

    public void clearFeedbackConsent(PersonId person) {
        store.update(person, "delete from feedback_consents where person = ?", person.n());
    }

    /// Counts a request, unless the person has already made `limit` of them that day.
    ///
    /// @return whether it was counted
    public boolean admit(PersonId person, LocalDate day, String subject, long limit) {
        return store.callInTransaction(person, () -> {
            if (usage(person, day).requests() >= limit) {
                return false;
            }
            add(person, day, subject, new TokenUsage(1, 0, 0, 0));
            return true;
        });
    }

    public void add(PersonId person, LocalDate day, String subject, TokenUsage usage) {
        String upsert =
                "insert into model_usage values (?, ?, ?, ?, ?, ?, ?) on conflict (person, day, subject) do update set"
                        + " requests = model_usage.requests + excluded.requests,"
                        + " prompt_tokens = model_usage.prompt_tokens + excluded.prompt_tokens,"
                        + " cached_tokens = model_usage.cached_tokens + excluded.cached_tokens,"
                        + " reply_tokens = model_usage.reply_tokens + excluded.reply_tokens";
        store.update(
                person,
                upsert,
                person.n(),
                day.toString(),
                subject,
                usage.requests(),
                usage.prompt(),
                usage.cached(),
                usage.reply());
    }

    public TokenUsage usage(PersonId person, LocalDate day) {
        return sum("day", person, day.toString());
    }

    public TokenUsage usage(PersonId person, String subject) {
        return sum("subject", person, subject);
    }

    private TokenUsage sum(String column, PersonId person, String value) {
        String query = "select " + SUMS + " from model_usage where person = ? and " + column + " = ?";
        return store.list(query, (row, _) -> usage(row), person.n(), value).getFirst();
    }

    /// Of everybody who has made a request on this day or later.
    public Map<PersonId, TokenUsage> usageSince(LocalDate day) {
        String query = "select " + SUMS + ", person from model_usage where day >= ? group by person";
        return store
                .list(query, (row, _) -> Map.entry(new PersonId(row.getLong(5)), usage(row)), day.toString())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static TokenUsage usage(ResultSet row) throws SQLException {
        return new TokenUsage(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4));
    }

    /// Check results and settings, which apply to everybody.
    DatabaseState values() {
        return new DatabaseState(store);
    }
}
