package onsite.sql;

import java.util.List;
import java.util.regex.Pattern;

/// One cell of a table or an answer.
///
/// @param sql its literal, such as `NULL`, `7` or `'Ann'`
public record Value(String sql) {
    static final Value NULL = new Value("NULL");

    private static final Pattern BARE = Pattern.compile("NULL|true|false|-?\\d+(\\.\\d+)?");

    /// Reads an author's spelling, which needs quotes only for text that looks like something else.
    static Value parse(String written) {
        if (written.isEmpty()) {
            return NULL;
        }
        return BARE.matcher(written).matches() || written.matches("'.*'") ? new Value(written) : text(written);
    }

    static Value text(String text) {
        return new Value("'" + text.replace("'", "''") + "'");
    }

    static Value of(long number) {
        return new Value(Long.toString(number));
    }

    /// The inverse of [#parse].
    public String shown() {
        String text = sql.startsWith("'") ? sql.substring(1, sql.length() - 1).replace("''", "'") : sql;
        return text.isBlank() || BARE.matcher(text).matches() ? sql : text;
    }

    /// How far it is from the first of these values, which is the most ordinary.
    int strangeness(List<Value> values) {
        return values.contains(this) ? values.indexOf(this) : values.size();
    }

    long number() {
        return Long.parseLong(sql);
    }
}
