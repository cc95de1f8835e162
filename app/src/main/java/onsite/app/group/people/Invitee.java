package onsite.app.group.people;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.html.Form;

/// One person on a roster. The name or the email may be empty.
record Invitee(String name, String email) {
    /// An email with the brackets around it. Group 1 is the email alone.
    static final Pattern EMAIL = Pattern.compile("(?:[<(\\[] *+)?(?<![^\\s,;:<>()\\[\\]\"])'?+"
            + "([^\\s,;:<>()\\[\\]\"@]++@[\\p{L}\\p{N}_-]++(?:\\.[\\p{L}\\p{N}_-]++)*+)"
            + "(?!\\.*+[\\p{L}\\p{N}@])[.'>)\\]]*+");

    private static final Pattern LAST_NAME_FIRST = Pattern.compile("^([^,]++), *+(?![JS]r\\.?$|[IV]+$)([^,]++)$");
    private static final int LINE_MAX = 300;

    Invitee {
        name = AccountFormParser.line(name);
        email = email.toLowerCase(Locale.ROOT);
    }

    /// Splits a line such as `Ines <ines@example.org>`.
    static Invitee of(String line) {
        Matcher email = EMAIL.matcher(AccountFormParser.line(line, LINE_MAX));
        String found = email.find() ? email.group(1) : "";
        return new Invitee(email.replaceFirst(" ").replaceAll("^[ ,;]+|[ ,;]+$", ""), found);
    }

    /// Turns `Lee, Noa` into `Noa Lee`, but leaves `Sam King, Jr.` alone.
    static String firstNameFirst(String name) {
        return LAST_NAME_FIRST.matcher(name).replaceFirst("$2 $1");
    }

    /// The different emails in a text.
    static long countEmails(String text) {
        return EMAIL.matcher(text)
                .results()
                .map(email -> email.group(1).toLowerCase(Locale.ROOT))
                .distinct()
                .count();
    }

    /// Equal for two ways to write the same name.
    String key() {
        return DisplayNames.key(firstNameFirst(name));
    }

    boolean isTooLong() {
        return AccountFormParser.isLonger(name, AccountFormParser.NAME_MAX)
                || AccountFormParser.isLonger(email, AccountFormParser.EMAIL_MAX);
    }

    /// The note of their invitation, which [#of] reads back.
    String note() {
        return name.isEmpty() || email.isEmpty() ? name + email : name + " <" + email + ">";
    }

    /// The form for joining, filled in.
    Form form() {
        return new Form(Map.of("name", name, "email", email));
    }
}
