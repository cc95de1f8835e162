package onsite.app.platform.submissions;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.Store;
import onsite.exercise.Language;

/// Heartbeat registry of a group's running servers and workers. Only for PostgreSQL.
///
/// Nothing depends on the order of these rows, so they are written without a write lock.
public final class ServerHeartbeatRegistry {
    /// The heartbeat interval: how often each machine must call [#heartbeat].
    public static final Duration BEAT = Duration.ofSeconds(2);

    static final String ALIVE = "m.seen > now() - interval '7 seconds'";

    private final Store store;

    public ServerHeartbeatRegistry(Store store) {
        this.store = store;
    }

    /// @param edition identifies its program and its content
    /// @param cores 0 for a server; a server that judges is a worker, too
    /// @param busy recent utilization of its cores, from 0 to 1
    /// @param faults a sentence for each cause that keeps a worker from taking jobs; anyone may read them
    /// @param toolchains a server's [GroupToolchains#text]; empty for a worker
    public record Machine(
            String name,
            String edition,
            Set<Language> languages,
            boolean takesPasted,
            int cores,
            double busy,
            List<String> faults,
            String toolchains) {
        public Machine {
            faults = List.copyOf(faults);
            languages = Set.copyOf(languages);
        }
    }

    /// @return the database's time
    public Instant heartbeat(Machine machine) {
        return store.read(handle -> handle.createQuery("with forgotten as (delete from machines"
                        + " where seen < now() - interval '1 day' and name <> :name)"
                        + " insert into machines"
                        + " (name, edition, languages, takes_pasted, cores, busy, faults, toolchains, seen) values"
                        + " (:name, :edition, :languages, :pasted, :cores, :busy, :faults, :toolchains, now())"
                        + " on conflict (name) do update set seen = excluded.seen,"
                        + " takes_pasted = excluded.takes_pasted,"
                        + " busy = excluded.busy, languages = excluded.languages, faults = excluded.faults"
                        + " returning seen")
                .bind("name", machine.name())
                .bind("edition", machine.edition())
                .bind(
                        "languages",
                        machine.languages().stream().map(Language::id).collect(Collectors.joining(" ")))
                .bind("pasted", machine.takesPasted() ? 1 : 0)
                .bind("toolchains", machine.toolchains())
                .bind("cores", machine.cores())
                .bind("busy", machine.busy())
                .bind("faults", String.join("\n", machine.faults()))
                .map((row, _) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .one());
    }

    public void leave(String name) {
        store.read(handle -> handle.execute("delete from machines where name = ?", name));
    }

    public List<Machine> living() {
        return store.list(
                "select name, edition, languages, takes_pasted, cores, busy, faults, toolchains from machines m where "
                        + ALIVE,
                (row, _) -> new Machine(
                        row.getString(1),
                        row.getString(2),
                        languages(row.getString(3)),
                        row.getInt(4) == 1,
                        row.getInt(5),
                        row.getDouble(6),
                        row.getString(7).lines().toList(),
                        row.getString(8)));
    }

    private static Set<Language> languages(String ids) {
        return Stream.of(Language.values())
                .filter(language -> (" " + ids + " ").contains(" " + language.id() + " "))
                .collect(Collectors.toSet());
    }
}
