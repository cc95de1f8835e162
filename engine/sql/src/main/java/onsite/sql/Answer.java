package onsite.sql;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The rows that a query returned, in a canonical form: 2 is 2.0, a date is its midnight, and numbers have at most six
/// decimals. Text is never a number, and NULL equals only NULL.
///
/// @param columns empty if there are no rows
public record Answer(List<String> columns, List<List<Value>> rows) {
    static final Answer EMPTY = new Answer(List.of(), List.of());

    private static final int DECIMALS = 6;
    private static final Pattern TIME =
            Pattern.compile("'(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d)(:[\\d.]+)?(?:\\+00:00)?'");

    /// Reads a JSON array of objects, whose keys may repeat.
    static Answer parse(String json) throws IOException {
        var columns = new ArrayList<String>();
        var rows = new ArrayList<List<Value>>();
        try (JsonParser parser = Exhibit.JSON.createParser(json)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                var row = new ArrayList<Value>();
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    if (rows.isEmpty()) {
                        columns.add(parser.currentName().toLowerCase(Locale.ROOT));
                    }
                    JsonToken token = parser.nextToken();
                    String text =
                            token.isStructStart() ? parser.readValueAsTree().toString() : parser.getText();
                    row.add(
                            token == JsonToken.VALUE_NULL
                                    ? Value.NULL
                                    : token.isNumeric() || token.isBoolean() ? new Value(text) : Value.text(text));
                }
                rows.add(row);
            }
        }
        return new Answer(columns, rows).canonical();
    }

    Answer canonical() {
        return map(columns, row -> row.stream().map(Answer::canonical).toList());
    }

    private Answer map(List<String> names, UnaryOperator<List<Value>> change) {
        return new Answer(names, rows.stream().map(change).toList());
    }

    private static Value canonical(Value value) {
        char first = value.sql().charAt(0);
        if (first == '-' || Character.isDigit(first)) {
            BigDecimal rounded = new BigDecimal(value.sql()).setScale(DECIMALS, RoundingMode.HALF_UP);
            return new Value(rounded.stripTrailingZeros().toPlainString());
        }
        Matcher time = TIME.matcher(value.sql());
        if (!time.matches()) {
            return value;
        }
        String clock = time.group(2) + (time.group(3) == null || time.group(3).equals(":00") ? "" : time.group(3));
        return Value.text(time.group(1) + (clock.equals("00:00") ? "" : " " + clock));
    }

    /// Columns count by position, unless they have the expected names in another order.
    private Answer arrangedLike(Answer expected) {
        List<String> names = expected.columns;
        if (columns.size() != Set.copyOf(names).size() || !columns.containsAll(names) || columns.equals(names)) {
            return this;
        }
        List<Integer> places = names.stream().map(columns::indexOf).toList();
        return map(names, row -> places.stream().map(row::get).toList());
    }

    boolean matches(Answer expected, boolean ordered) {
        List<List<Value>> mine = arrangedLike(expected).rows;
        return mine.equals(expected.rows) || (!ordered && sorted(mine).equals(sorted(expected.rows)));
    }

    private static List<String> sorted(List<List<Value>> rows) {
        return rows.stream().map(Object::toString).sorted().toList();
    }

    /// Its first column, such as the lines of a plan.
    List<String> lines() {
        return rows.stream().map(row -> row.getFirst().shown()).toList();
    }

    public Exhibit exhibit(String title) {
        return marked(title, this, "");
    }

    /// Both answers, with the rows marked that the other lacks.
    List<Exhibit> beside(Answer expected) {
        Answer mine = arrangedLike(expected);
        return List.of(expected.marked("Expected", mine, "missing"), mine.marked("Yours", expected, "not expected"));
    }

    private Exhibit marked(String title, Answer other, String mark) {
        var unmatched = new ArrayList<>(other.rows);
        var marks = new ArrayList<String>();
        rows.forEach(row -> marks.add(unmatched.remove(row) ? "" : mark));
        return Exhibit.table(title, columns, rows, marks);
    }
}
