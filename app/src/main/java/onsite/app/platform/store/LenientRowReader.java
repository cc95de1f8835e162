package onsite.app.platform.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.result.RowView;
import org.jdbi.v3.core.statement.Query;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maps query rows to records. Skips damaged rows, so that one of them can't fail the whole query.
public final class LenientRowReader {
    private static final Logger log = LoggerFactory.getLogger(LenientRowReader.class);

    private LenientRowReader() {}

    public static <T> List<T> list(Query query, Function<RowView, T> reader) {
        return list(query, reader, Integer.MAX_VALUE);
    }

    /// The first readable rows.
    public static <T> List<T> list(Query query, Function<RowView, T> reader, int limit) {
        try (Stream<Optional<T>> rows = query.map((RowView row) -> read(() -> reader.apply(row))).stream()) {
            return rows.flatMap(Optional::stream).limit(limit).toList();
        }
    }

    static <T> Optional<T> first(Query query, Function<RowView, T> reader) {
        return list(query, reader, 1).stream().findFirst();
    }

    public interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /// Streams the records one at a time.
    public static <T> void each(Query query, Reader<T> reader, Consumer<T> taker) {
        try (Stream<T> rows = stream(query, reader)) {
            rows.forEach(taker);
        }
    }

    /// The caller closes it.
    static <T> Stream<T> stream(Query query, Reader<T> reader) {
        return query.map((row, _) -> read(() -> reader.read(row))).stream().mapMulti(Optional::ifPresent);
    }

    private interface Reading<T> {
        T get() throws SQLException;
    }

    private static <T> Optional<T> read(Reading<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (IllegalArgumentException
                | DateTimeException
                | NoSuchElementException
                | JdbiException
                | SQLException
                | StoreException e) {
            log.warn("skipped a damaged record in the database: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
