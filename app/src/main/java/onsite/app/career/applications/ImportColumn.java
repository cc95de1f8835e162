package onsite.app.career.applications;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;

/// The meaning of an imported column, with the header names that job trackers use for it.
public enum ImportColumn implements KebabCaseEnum {
    COMPANY("Company", "company", "(company|employer|organi[sz]ation)(name)?|companies", "name|firm"),
    ROLE("Role", "role", "(job)?(role|position)(title|name|applied(for|to)?)?|job(title|name)", "title|job|name"),
    APPLIED(
            "Date applied",
            "on",
            "(date)?(applied|submitted)(on|at|date)?|applicationdate|dateofapplication|applydate",
            "date(sent)?"),
    STATUS(
            "Status",
            "stage",
            "(application|current|job|interview)?(stage|status)|list(name)?",
            "outcome|result|decision|response"),
    STATUS_DATE("Date of the status", "since", "(status|stage|response|decision)date", ""),
    LINK(
            "Link",
            "link",
            "(job)?(posting|post|listing|application)?(link|url)|(job)?posting|linkto(the)?(job)?(posting)?",
            ""),
    CONTACT("Contact", "contact", "(contact|recruiter)(name|person)?", "hiringmanager"),
    EMAIL("Contact's email", "email", "(contact|recruiter)?email(address)?", ""),
    INTERVIEW("Interview date", "date", "(next)?interview(date|on)?", ""),
    TIME("Interview time", "time", "interviewtime", "time"),
    DEADLINE("Offer deadline", "date2", "offerdeadline", ""),
    NOTES("Notes", "notes", "notes?|comments?", ""),
    SKIP("Leave out", "", "", "");

    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}]");
    private static final Pattern REMARK = Pattern.compile("(?<=.)\\([^()]*\\)$");

    private final String label;
    private final String field;
    private final Pattern names;
    private final Pattern vagueNames;

    /// @param field the field name in [ApplicationForm]
    /// @param vagueNames fallback headers, used only if no other column matches `names`
    ImportColumn(String label, String field, String names, String vagueNames) {
        this.label = label;
        this.field = field;
        this.names = Pattern.compile(names);
        this.vagueNames = Pattern.compile(vagueNames);
    }

    public String label() {
        return label;
    }

    String field() {
        return field;
    }

    boolean isDate() {
        return this == APPLIED || this == STATUS_DATE || this == INTERVIEW || this == DEADLINE;
    }

    /// Whether a table may have several columns of this kind.
    boolean repeats() {
        return this == STATUS || this == NOTES || this == SKIP;
    }

    static Optional<ImportColumn> named(String name) {
        String letters = letters(REMARK.matcher(name).replaceFirst(""));
        return Stream.of(values())
                .filter(each ->
                        !letters.isEmpty() && each.names.matcher(letters).matches())
                .findFirst();
    }

    /// Columns that an ambiguous header might mean, likeliest first.
    static List<ImportColumn> vaguelyNamed(String name) {
        String letters = letters(name);
        return Stream.of(values())
                .filter(each ->
                        !letters.isEmpty() && each.vagueNames.matcher(letters).matches())
                .toList();
    }

    /// In lowercase, without spaces, digits, punctuation and emoji.
    static String letters(String text) {
        return NO_LETTER.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
