package onsite.sql;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.runner.language.Jars;

/// Advice for people who learned MySQL. `mysql.sql` supplies its everyday functions, and nothing rewrites a query.
final class MySqlHabits {
    static final String FUNCTIONS = Jars.resource("/onsite/sql/mysql.sql");
    static final String DIVISION =
            "In PostgreSQL, dividing two integers drops the fraction: 7 / 2 is 3. Write 7::numeric / 2.";

    private static final Pattern COMMENT = Pattern.compile("COMMENT ON FUNCTION mysql\\.(\\w+) IS '(.*)';");

    private MySqlHabits() {}

    /// A sentence about the likely cause of an error, with a leading space; may be empty.
    static String advice(Statement statement, Outcome.Failed failed) {
        return Jars.resource("/onsite/sql/mysql-habits.tsv")
                .lines()
                .skip(1)
                .map(line -> line.split("\t", -1))
                .filter(habit -> contains(statement.text(), habit[0]) && contains(failed.message(), habit[1]))
                .findFirst()
                .map(habit -> " In PostgreSQL, " + habit[2])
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
