package onsite.app.group.people;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.Csv;
import onsite.app.platform.text.TextLayout;

/// Reads a pasted roster: a table with its header, as spreadsheets and learning platforms export it, or else one person
/// per line.
final class RosterParser {
    /// A title or Excel's `sep=;` may come before the header.
    private static final int ROWS_BEFORE_HEADER_MAX = 5;

    /// Rows of a Canvas gradebook that aren't people. The second is the account behind its Student View.
    private static final Set<String> CANVAS_ROWS = Set.of("Points Possible", "Student, Test");

    private enum Column {
        NAME("(full|display|student|participant|member)?names?|students?|vollstandigername|nom|nombre(completo)?"),
        FIRST("(student)?(first|given|fore)(names?)?|vorname|prenom"),
        LAST("(student)?(last|family|sur)(names?)?|nachname|familienname|nomdefamille|apellidos?"),
        EMAIL("(student|school|primary|user|adresse)?e?mails?(address|adresse|id)?|courriel|correo(electronico)?"),
        /// Often an email.
        LOGIN("username|(sis)?login(id)?");

        /// Matches a heading's [DisplayNames#key].
        private final String headings;

        Column(String headings) {
            this.headings = headings;
        }
    }

    /// @param rows those below the header
    private record Table(Map<Column, Integer> columns, List<Csv.Row> rows) {
        String cell(Csv.Row row, Column column) {
            int index = columns.getOrDefault(column, Integer.MAX_VALUE);
            return index < row.cells().size() ? row.cells().get(index) : "";
        }
    }

    private RosterParser() {}

    /// Reads the field `names`, and keeps the first row of each email. The result is only valid if the form has no
    /// errors afterward.
    static List<Invitee> read(Form form) {
        String text = form.value("names").replace("\ufeff", "").replaceAll("(?m)^```\\w*$", "");
        Set<String> emails = new HashSet<>();
        List<Invitee> people = table(text).map(table -> rows(table, form)).orElseGet(() -> lines(text)).stream()
                .filter(person -> person.email().isEmpty() || emails.add(person.email()))
                .toList();
        if (people.isEmpty() || people.size() > InvitationService.AT_ONCE_MAX) {
            form.complain("names", "Enter 1 to " + InvitationService.AT_ONCE_MAX + " names, one per line.");
        }
        people.stream()
                .filter(Invitee::isTooLong)
                .findFirst()
                .ifPresent(person -> form.complain("names", tooLong(person)));
        return people;
    }

    private static String tooLong(Invitee person) {
        return "“%s” is too long. A name can have %d characters, and an email %d."
                .formatted(TextLayout.cut(person.note(), 30), AccountFormParser.NAME_MAX, AccountFormParser.EMAIL_MAX);
    }

    private static List<Invitee> lines(String text) {
        return text.lines()
                .map(line -> Invitee.of(line.replace("\"", "")))
                .filter(person -> !person.note().isEmpty())
                .toList();
    }

    /// Chooses the separator that finds the most columns.
    private static Optional<Table> table(String text) {
        return Stream.of('\t', ';', ',')
                .flatMap(separator -> table(Csv.rows(text, separator)).stream())
                .reduce((best, next) -> next.columns().size() > best.columns().size() ? next : best);
    }

    private static Optional<Table> table(List<Csv.Row> rows) {
        for (int i = 0; i < rows.size() && i <= ROWS_BEFORE_HEADER_MAX; i++) {
            List<String> cells = rows.get(i).cells();
            if (cells.stream().anyMatch(cell -> cell.contains("@"))) {
                break;
            }
            Map<Column, Integer> columns = columns(cells);
            // Further down, one word that could be a heading is more likely somebody's name.
            if (columns.size() >= (i == 0 ? 1 : 2)) {
                return Optional.of(new Table(columns, rows.subList(i + 1, rows.size())));
            }
        }
        return Optional.empty();
    }

    private static Map<Column, Integer> columns(List<String> headings) {
        Map<Column, Integer> columns = new EnumMap<>(Column.class);
        for (int i = 0; i < headings.size(); i++) {
            for (Column column : Column.values()) {
                if (DisplayNames.key(headings.get(i)).matches(column.headings)) {
                    columns.putIfAbsent(column, i);
                }
            }
        }
        return columns;
    }

    private static List<Invitee> rows(Table table, Form form) {
        List<Invitee> people = new ArrayList<>();
        for (Csv.Row row : table.rows()) {
            String email = Invitee.of(table.cell(row, Column.EMAIL) + " " + table.cell(row, Column.LOGIN))
                    .email();
            var person = new Invitee(name(table, row), email);
            if (row.open()) {
                form.complain("names", "A quote on line " + row.line() + " never closes. Close it, or remove it.");
            } else if (person.note().isEmpty()) {
                form.complain(
                        "names", "Line " + row.line() + " has no name and no email. Add one, or remove the line.");
            } else if (!CANVAS_ROWS.contains(table.cell(row, Column.NAME).strip())) {
                people.add(person);
            }
        }
        return people;
    }

    /// Beside only a first or only a last name, a plain “Name” is the other half, unless it has both.
    private static String name(Table table, Csv.Row row) {
        String name = table.cell(row, Column.NAME);
        String first = table.cell(row, Column.FIRST);
        String last = table.cell(row, Column.LAST);
        if (name.isEmpty() || (!first.isEmpty() && !last.isEmpty())) {
            return first + " " + last;
        }
        String half = first + last;
        return half.isEmpty() || (" " + name.replace(',', ' ') + " ").contains(" " + half + " ")
                ? name.replaceFirst("^([^,]+), *+(?![JS]r\\.?$|[IV]+$)([^,]+)$", "$2 $1")
                : first + " " + name + " " + last;
    }
}
