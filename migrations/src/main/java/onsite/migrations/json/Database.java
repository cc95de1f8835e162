package onsite.migrations.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.migrations.Exercises;
import org.flywaydb.core.api.FlywayException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The tables that a conversion changes, within its transaction.
public record Database(Connection connection) {
    private static final Logger log = LoggerFactory.getLogger(Database.class);

    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /// Everybody's, including those of guests and of the Trash.
    public List<Journal> journals() {
        return list("select n from people order by n", row -> new Journal(this, row.getLong(1)));
    }

    /// Holds one judgement at a time, because each can be large.
    ///
    /// @param kinds of exercises
    /// @param change gets the kind, and changes the judgement in place
    public void rewriteJudgements(List<String> kinds, BiConsumer<String, ObjectNode> change) {
        for (String kind : kinds) {
            for (String id :
                    list("select id from submissions where exercise like ?", row -> row.getString(1), kind + ":%")) {
                judgement(id)
                        .flatMap(old -> changed(old, copy -> change.accept(kind, copy)))
                        .ifPresent(json -> update(
                                "update judgements set judgement = ? where submission = ?", json.toString(), id));
            }
        }
    }

    Optional<ObjectNode> judgement(String submission) {
        return list("select judgement from judgements where submission = ?", row -> row.getString(1), submission)
                .stream()
                .flatMap(text -> Json.object(text).stream())
                .findFirst();
    }

    /// The plans of rounds with a friend.
    public void rewriteInvitations(Function<JsonNode, ObjectNode> convert) {
        for (List<String> link :
                list("select id, plan from round_links", row -> List.of(row.getString(1), row.getString(2)))) {
            Json.object(link.getLast())
                    .flatMap(old -> attempt(() -> convert.apply(old)))
                    .ifPresent(plan ->
                            update("update round_links set plan = ? where id = ?", plan.toString(), link.getFirst()));
        }
    }

    /// Empty if the change makes no difference, or fails.
    static Optional<ObjectNode> changed(ObjectNode old, Consumer<ObjectNode> change) {
        return attempt(() -> {
                    ObjectNode copy = old.deepCopy();
                    change.accept(copy);
                    return copy;
                })
                .filter(copy -> !copy.equals(old));
    }

    /// A damaged record stays as it is, so that it can't keep the rest from opening. A failure of the database or
    /// the exercises ends the conversion.
    ///
    /// @return empty if the work failed
    public static <T> Optional<T> attempt(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (FlywayException | Exercises.UnreadableException e) {
            throw e;
        } catch (RuntimeException e) {
            log.debug("a damaged record stays as it is", e);
            return Optional.empty();
        }
    }

    <T> List<T> list(String query, RowReader<T> reader, Object... values) {
        try (PreparedStatement statement = connection.prepareStatement(query);
                ResultSet rows = bind(statement, values).executeQuery()) {
            List<T> all = new ArrayList<>();
            while (rows.next()) {
                all.add(reader.read(rows));
            }
            return all;
        } catch (SQLException e) {
            throw new FlywayException("The data can't be read.", e);
        }
    }

    void update(String change, Object... values) {
        try (PreparedStatement statement = connection.prepareStatement(change)) {
            bind(statement, values).executeUpdate();
        } catch (SQLException e) {
            throw new FlywayException("The data can't be converted.", e);
        }
    }

    private static PreparedStatement bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
