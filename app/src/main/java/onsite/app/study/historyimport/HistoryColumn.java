package onsite.app.study.historyimport;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// What a column in a table of problems holds.
enum HistoryColumn implements KebabCaseEnum {
    NUMBER("Number", "(leetcode|lc|problem|question|q|frontend)*(#|number|num|no|nr|id)|lc"),
    TITLE("Title", "(leetcode|lc)?(problem|question)s?(name|title)?|title|name|(title)?slug"),
    LINK("Link", "(leetcode|lc|problem|question)*(link|url)"),
    DATE("Date solved", "(last|first)?(date|solved|completed|completion|done|submitted|submission)+(on|at)?|when"),
    STATUS(
            "Whether you solved it",
            ".*status|state|(last)?(result|verdict|outcome)|progress"
                    + "|(is)?(solved|done|completed?|finished|passed|accepted)(yn|yesno)?"),
    DIFFICULTY("Difficulty", "difficulty|level"),
    IGNORE("Ignore", "");

    /// The two marks after a header, as in `Done (1/0)`.
    private static final Pattern LEGEND = Pattern.compile("[ (\\[]\\w{1,5}/\\w{1,5}[)\\]?]*$");

    final String label;
    private final Pattern headers;

    HistoryColumn(String label, String headers) {
        this.label = label;
        this.headers = Pattern.compile(headers);
    }

    boolean isNamed(String header) {
        String name = this == STATUS ? LEGEND.matcher(header).replaceFirst("") : header;
        return this != IGNORE
                && !name.matches(".*\\d.*")
                && headers.matcher(name.toLowerCase(Locale.ROOT).replaceAll("[^a-z#]", ""))
                        .matches();
    }

    boolean namesProblem() {
        return this == NUMBER || this == TITLE || this == LINK;
    }

    /// Whether a cell could be in such a column.
    boolean holds(String cell) {
        return switch (this) {
            case NUMBER -> cell.matches("#?0*[1-9]\\d{0,3}([.,]0*)?");
            case LINK -> !Mention.links(0, cell, "").isEmpty();
            case DATE -> ListWords.DATE.matcher(cell).matches();
            case STATUS -> ListWords.isStatus(cell);
            case DIFFICULTY -> ListWords.DIFFICULTY.matcher(cell).matches();
            case TITLE -> cell.chars().anyMatch(Character::isLetter);
            case IGNORE -> true;
        };
    }

    /// Goes by the header, or else by the cells.
    ///
    /// @param header empty if the table has none
    /// @param cells that aren't empty
    static HistoryColumn of(String header, List<String> cells) {
        HistoryColumn byCells = Stream.of(LINK, DATE, STATUS, DIFFICULTY, NUMBER, TITLE)
                .filter(column -> column.holdsMost(cells))
                .findFirst()
                .orElse(IGNORE);
        if (header.isEmpty() || byCells == LINK) {
            return byCells;
        }
        if (byCells == NUMBER && header.matches("(?i)leet ?code")) {
            return NUMBER;
        }
        // "Solved" can have dates or check marks below it.
        if (STATUS.isNamed(header) && byCells != DATE) {
            return STATUS;
        }
        return Stream.of(values())
                .filter(column -> column.isNamed(header))
                .findFirst()
                .orElse(IGNORE);
    }

    boolean holdsMost(List<String> cells) {
        return !cells.isEmpty() && 2 * cells.stream().filter(this::holds).count() >= cells.size();
    }
}
