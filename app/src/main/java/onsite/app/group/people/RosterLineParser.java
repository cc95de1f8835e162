package onsite.app.group.people;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.TextLayout;

/// Reads a roster without a header. A line is either one person's cells, or a mail program's list of recipients, which
/// may wrap anywhere. Mail programs stray too far from RFC 5322 for a strict parser: Outlook doesn't quote `Lee, Noa`.
final class RosterLineParser {
    private static final Pattern MAIL_HEADER = Pattern.compile("(?i)^ *+(to|cc|bcc):");
    private static final Pattern BULLET = Pattern.compile("^ *+([-*•]|\\d++[.)]) ");

    /// A cell or a recipient, with the separator after it. Separators in quotes or parentheses don't count.
    private static final Pattern ITEM = Pattern.compile("(?:\"[^\"]*+\"|\\([^()]*+\\)|[^,;\t])++(?:, ?|[;\t])?");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*+)\"");

    /// More than any recipient needs.
    private static final int WRAPPED_MAX = 300;

    private final Form form;
    private final List<RosterEntry> entries = new ArrayList<>();
    private int number;

    private RosterLineParser(Form form) {
        this.form = form;
    }

    /// @param form gets the first error, for the field `names`
    static List<RosterEntry> read(String text, Form form) {
        var parser = new RosterLineParser(form);
        parser.readLines(
                text.replace("\\\"", "").replaceAll("[“”]", "\"").lines().toList());
        return parser.entries;
    }

    private void readLines(List<String> lines) {
        String wrapped = "";
        for (number = 1; number <= lines.size(); number++) {
            Matcher header = MAIL_HEADER.matcher(lines.get(number - 1));
            boolean hasHeader = header.find();
            String line =
                    wrapped + " " + BULLET.matcher(header.replaceFirst("")).replaceFirst("");
            int end = Invitee.EMAIL
                    .matcher(line)
                    .results()
                    .mapToInt(MatchResult::end)
                    .max()
                    .orElse(0);
            boolean wraps = number < lines.size()
                    && wraps(line.substring(0, end), line.substring(end), lines.get(number), hasHeader);
            wrapped = wraps ? line.substring(end) : "";
            readLine(wraps ? line.substring(0, end) : line);
        }
    }

    /// Whether the text after a line's last email belongs to the first recipient of the next line.
    private static boolean wraps(String start, String rest, String next, boolean hasHeader) {
        if (rest.length() > WRAPPED_MAX) {
            return false;
        }
        if (rest.strip().endsWith("<")) {
            return true;
        }
        if (!next.contains("<")) {
            return false;
        }
        if (hasHeader || hasOpenQuote(rest)) {
            return true;
        }
        if (start.isEmpty()) {
            return next.strip().startsWith("<");
        }
        boolean isList = start.endsWith(">") || Invitee.countEmails(start) > 1 || next.startsWith(" ");
        return isList && (rest.startsWith(",") || rest.startsWith(";"));
    }

    private static boolean hasOpenQuote(String text) {
        return text.chars().filter(each -> each == '"').count() % 2 == 1;
    }

    private void readLine(String line) {
        List<String> items = ITEM.matcher(line)
                .results()
                .map(MatchResult::group)
                .filter(item -> !Invitee.of(item).note().isEmpty())
                .toList();
        long emails = Invitee.countEmails(line);
        if (hasOpenQuote(line)) {
            form.complain("names", RosterParser.openQuote(number));
        } else if (emails > 1 || (!line.contains("\t") && line.contains(emails == 1 ? "<" : "; "))) {
            readRecipients(items, line);
        } else if (emails == 0
                && items.stream().filter(RosterLineParser::endsWithComma).count() > 1) {
            refuseAsAmbiguous(line);
        } else if (!items.isEmpty()) {
            readCells(items);
        }
    }

    private static boolean endsWithComma(String item) {
        return item.strip().endsWith(",");
    }

    /// The name is in the cells before the email, or else in those after it. IDs aren't part of it.
    private void readCells(List<String> cells) {
        var name = new StringBuilder();
        String email = "";
        for (String cell : cells) {
            Invitee part = person(cell);
            boolean isId = cells.size() > 1 && part.name().matches("[^ \\d]*+\\d[^ ]*+");
            if (!isId && !part.name().isEmpty()) {
                name.append(part.name()).append(cell.endsWith(", ") ? ", " : " ");
            }
            email = email.isEmpty() ? part.email() : email;
            if (!email.isEmpty() && !name.isEmpty()) {
                break;
            }
        }
        add(name.toString(), email);
    }

    private void readRecipients(List<String> items, String line) {
        boolean hasBareEmails = !line.contains("<") && line.contains("@");
        String lastName = "";
        int joined = 0;
        int before = entries.size();
        for (String item :
                items.stream().flatMap(RosterLineParser::splitAfterEmails).toList()) {
            Invitee part = person(item);
            if (part.email().isEmpty() && (hasBareEmails || (endsWithComma(item) && !lastName.isEmpty()))) {
                refuseAsAmbiguous(line);
            } else if (part.email().isEmpty() && endsWithComma(item)) {
                lastName = part.name();
            } else if (lastName.isEmpty()) {
                add(part.name(), part.email());
            } else {
                String name = part.name().isEmpty() ? lastName : lastName + ", " + part.name();
                add(Invitee.firstNameFirst(name), part.email());
                lastName = "";
                joined++;
            }
        }
        // In “Ana <…>, Ben, Cy <…>”, Ben may be a person, or Cy's last name.
        if (line.contains(">,") && joined > 0 && joined < entries.size() - before) {
            refuseAsAmbiguous(line);
        }
        if (!lastName.isEmpty()) {
            add(lastName, "");
        }
    }

    /// Splits recipients that have only a space between them.
    private static Stream<String> splitAfterEmails(String item) {
        if (Invitee.countEmails(item) < 2) {
            return Stream.of(item);
        }
        return Invitee.EMAIL
                .matcher(item)
                .replaceAll("$0\n")
                .lines()
                .filter(part -> !Invitee.of(part).note().isEmpty());
    }

    /// Drops quotes, and an email that stands in for the name.
    private static Invitee person(String item) {
        Invitee read = Invitee.of(item);
        String name = QUOTED.matcher(Invitee.EMAIL.matcher(read.name()).replaceAll(""))
                .replaceAll(quoted -> Matcher.quoteReplacement(Invitee.firstNameFirst(quoted.group(1))));
        return new Invitee(name.replaceAll("^'(.*)'$", "$1").replace("\"", ""), read.email());
    }

    /// Drops the separators around the name.
    private void add(String name, String email) {
        entries.add(new RosterEntry(number, new Invitee(Invitee.of(name).name(), email), ""));
    }

    private void refuseAsAmbiguous(String line) {
        form.complain(
                "names",
                "Line %d (“%s”) could be one person or several, so give each a line with one name and one email."
                        .formatted(number, TextLayout.cut(line.strip(), 40)));
    }
}
