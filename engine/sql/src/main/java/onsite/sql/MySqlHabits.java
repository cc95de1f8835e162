package onsite.sql;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.workshop.language.Jars;

/// Advice for people who learned MySQL. `mysql.sql` supplies its everyday functions, and nothing rewrites a query.
final class MySqlHabits {
    static final String FUNCTIONS = Jars.resource("/onsite/sql/mysql.sql");
    static final String DIVISION =
            "In PostgreSQL, dividing two integers drops the fraction: 7 / 2 is 3. Write 7::numeric / 2.";

    private static final Pattern COMMENT = Pattern.compile("COMMENT ON FUNCTION mysql\\.(\\w+) IS '(.*)';");

    /// @param error a part of PostgreSQL's message
    private record Habit(String code, String error, String advice) {}

    private static final List<Habit> HABITS = List.of(
            new Habit("`", "", "leave out the backticks."),
            new Habit("date_add|date_sub|adddate|subdate", "", "add or subtract an interval: day + INTERVAL '7 days'."),
            new Habit("interval\\s+\\d", "syntax", "quote the interval: INTERVAL '7 days'."),
            new Habit("\\bas\\s+'", "syntax", "leave out the quotes around a column's name."),
            new Habit("limit\\s+\\d+\\s*,", "", "write LIMIT 10 OFFSET 20."),
            new Habit("group_concat", "", "write STRING_AGG(name, ',' ORDER BY name)."),
            new Habit("timestampdiff", "", "subtract the times: EXTRACT(epoch FROM b - a) gives seconds."),
            new Habit("<=>", "<=>", "write IS NOT DISTINCT FROM."),
            new Habit(
                    "(=|<>|\\bin\\s*\\()\\s*\"", "column", "text goes in single quotes. Double quotes name a column."),
            new Habit(
                    "\\bhaving\\b",
                    "column \"[^ ]*\" does not",
                    "HAVING can't use a name from SELECT: repeat the expression."),
            new Habit(
                    "group\\s+by",
                    "must appear in the GROUP BY",
                    "every selected column must be grouped or aggregated."),
            new Habit("@\\w+\\s*:=", "", "there are no variables. Use a window function, such as LAG or ROW_NUMBER."),
            new Habit("auto_increment", "", "write GENERATED ALWAYS AS IDENTITY."),
            new Habit("\\bdatetime\\b", "datetime", "the type is called timestamp."),
            new Habit("\\bunsigned\\b", "unsigned", "numbers are always signed. Add a CHECK."),
            new Habit("\\benum\\s*\\(", "enum", "use CHECK (… IN (…)), or CREATE TYPE … AS ENUM."),
            new Habit("on\\s+duplicate\\s+key|insert\\s+ignore", "", "write ON CONFLICT."));

    private MySqlHabits() {}

    /// A sentence about the likely cause of an error, with a leading space; may be empty.
    static String advice(Statement statement, Outcome.Failed failed) {
        return HABITS.stream()
                .filter(habit -> contains(statement.text(), habit.code()) && contains(failed.message(), habit.error()))
                .findFirst()
                .map(habit -> " Unlike in MySQL, " + habit.advice())
                .orElse("");
    }

    /// How PostgreSQL spells the functions that a query borrowed; may be empty.
    static String spellings(Statement query) {
        return COMMENT.matcher(FUNCTIONS)
                .results()
                .filter(function -> contains(query.text(), "\\b" + function.group(1) + "\\s*\\("))
                .map(function -> function.group(1).toUpperCase(Locale.ROOT) + " is MySQL. In PostgreSQL, write "
                        + function.group(2).replace("''", "'") + ".")
                .collect(Collectors.joining(" "));
    }

    private static boolean contains(String text, String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE).matcher(text).find();
    }
}
