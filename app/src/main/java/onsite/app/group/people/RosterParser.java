package onsite.app.group.people;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.Csv;
import onsite.app.platform.text.TextLayout;

/// Reads a pasted roster: a table with its header, as spreadsheets and learning platforms export it, or else whatever
/// [RosterLineParser] reads.
final class RosterParser {
    /// A title or Excel's `sep=;` may come before the header.
    private static final int ROWS_BEFORE_HEADER_MAX = 5;

    /// The [Invitee#key] of rows that aren't people: Canvas's, including its Student View, and Google Classroom's.
    private static final Set<String> GRADEBOOK_ROWS =
            Set.of("pointspossible", "teststudent", "date", "points", "classaverage", "fecha", "puntos");

    /// Ends the last name of the account behind Blackboard's Student Preview.
    private static final String PREVIEW_USER = "_PreviewUser";

    /// Code fences, links to emails, byte order marks, and the invisible marks that mail programs put around names.
    private static final Pattern NOISE = Pattern.compile(
            "(?m)^```\\w*+$|<mailto:[^<>\\s]*+>(?=>)|mailto:|[\\ufeff\\u200b\\u200e\\u200f\\u202a-\\u202e]");

    private enum Column {
        NAME("(full|display|student|participant|member)?names?|students?|firstname(last|sur)name"
                + "|vollstandigername|nom|nombre(completo)?"),
        FIRST("(student)?(first|given|fore)(names?)?|vorname|prenom"),
        LAST("(student)?(last|family|sur)(names?)?|nachname|familienname|nomdefamille|apellidos?"),
        EMAIL("(student|school|primary|user|adresse)?e?mails?(address|adresse|id)?|courriel"
                + "|(direccionde)?correo(electronico)?"),
        /// Often an email.
        LOGIN("username|(sis)?login(id)?");

        /// Matches a heading's [DisplayNames#key].
        private final String headings;

        Column(String headings) {
            this.headings = headings;
        }
    }

    /// @param rows those below the header
    private record Table(Csv.Row header, Map<Column, Integer> columns, List<Csv.Row> rows) {
        String cell(Csv.Row row, Column column) {
            int index = columns.getOrDefault(column, Integer.MAX_VALUE);
            return index < row.cells().size() ? row.cells().get(index) : "";
        }
    }

    private RosterParser() {}

    /// Reads the field `names`, and keeps each person's first row. The result is only valid if the form has no errors
    /// afterward.
    static List<Invitee> read(Form form) {
        String text = NOISE.matcher(form.value("names")).replaceAll("").replaceAll("\\p{Zs}", " ");
        List<RosterEntry> entries =
                table(text).map(table -> rows(table, form)).orElseGet(() -> RosterLineParser.read(text, form));
        entries.forEach(entry ->
                objection(entry.person()).ifPresent(why -> form.complain("names", "Line " + entry.line() + " " + why)));
        List<Invitee> people = withoutRepeats(entries, form);
        if (people.isEmpty() || people.size() > InvitationService.AT_ONCE_MAX) {
            form.complain("names", "Enter 1 to " + InvitationService.AT_ONCE_MAX + " names, one per line.");
        }
        return people;
    }

    /// What's wrong with a line, as the rest of a sentence.
    private static Optional<String> objection(Invitee person) {
        String start = TextLayout.cut(person.note(), 40);
        if (person.isTooLong()) {
            return Optional.of("(“%s”) is too long: a name can have %d characters, and an email %d."
                    .formatted(start, AccountFormParser.NAME_MAX, AccountFormParser.EMAIL_MAX));
        }
        if (person.name().matches(".*[@<>].*")) {
            return Optional.of("(“%s”) has a broken email, so write it like ines@example.org.".formatted(start));
        }
        return person.email().isEmpty() && person.key().isEmpty()
                ? Optional.of("has no name and no email, so add one or remove the line.")
                : Optional.empty();
    }

    static String openQuote(int line) {
        return "A quote on line " + line + " never closes, so close it or remove it.";
    }

    /// Namesakes need emails, because nothing else tells their invitations apart.
    private static List<Invitee> withoutRepeats(List<RosterEntry> entries, Form form) {
        Set<String> emails = new HashSet<>();
        Map<String, RosterEntry> byName = new HashMap<>();
        List<Invitee> people = new ArrayList<>();
        for (RosterEntry entry : entries) {
            Invitee person = entry.person();
            if (!person.email().isEmpty() && !emails.add(person.email())) {
                continue;
            }
            RosterEntry first = person.key().isEmpty() ? null : byName.putIfAbsent(person.key(), entry);
            if (first == null
                    || !(person.email().isEmpty() || first.person().email().isEmpty())) {
                people.add(person);
            } else if (!person.email().equals(first.person().email())
                    || !entry.identity().equals(first.identity())) {
                form.complain(
                        "names",
                        "Line %d has a second %s, so remove one, or tell them apart with emails or an initial."
                                .formatted(entry.line(), person.name()));
            }
        }
        return people;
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
                return Optional.of(new Table(rows.get(i), columns, rows.subList(i + 1, rows.size())));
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

    private static List<RosterEntry> rows(Table table, Form form) {
        List<RosterEntry> entries = new ArrayList<>();
        for (Csv.Row row : table.rows()) {
            Invitee person = person(table, row, form);
            String login = table.cell(row, Column.LOGIN);
            // Gradebooks continue their header in rows such as Canvas's “Manual Posting”.
            boolean isHeader = row.cells().equals(table.header().cells())
                    || (entries.isEmpty()
                            && person.note().isEmpty()
                            && row.cells().getFirst().isEmpty());
            boolean isNobody = (person.email().isEmpty() && GRADEBOOK_ROWS.contains(person.key()))
                    || person.name().endsWith(PREVIEW_USER);
            if (row.open()) {
                form.complain("names", openQuote(row.line()));
            } else if (!isHeader && !isNobody) {
                entries.add(new RosterEntry(
                        row.line(), person, login.isEmpty() ? row.cells().toString() : login));
            }
        }
        return entries;
    }

    /// Takes the email from its own column, or else from the login or the name.
    private static Invitee person(Table table, Csv.Row row, Form form) {
        String cell = table.cell(row, Column.EMAIL);
        Invitee named = Invitee.of(name(table, row));
        if (Invitee.countEmails(cell) != (cell.contains("@") ? 1 : 0)) {
            form.complain(
                    "names",
                    "Line %d has “%s” as its email, so change that to one address, like ines@example.org."
                            .formatted(row.line(), TextLayout.cut(cell, 40)));
        }
        String email = Invitee.of(cell + " " + table.cell(row, Column.LOGIN) + " " + named.email())
                .email();
        return new Invitee(named.name(), email);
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
                ? Invitee.firstNameFirst(name)
                : first + " " + name + " " + last;
    }
}
