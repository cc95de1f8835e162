package onsite.app.group.people;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.html.Form;

/// One person on a roster. The name or the email may be empty.
record Invitee(String name, String email) {
    private static final Pattern EMAIL_IN_LINE = Pattern.compile("[ ,;<(]*+([^ ,;<>()@]++@[^ ,;<>()@]++)[ ,;>)]*");
    private static final int LINE_MAX = 300;

    Invitee {
        name = AccountFormParser.line(name);
        email = email.toLowerCase(Locale.ROOT);
    }

    /// Splits a line such as `Ines <ines@example.org>`.
    static Invitee of(String line) {
        Matcher email = EMAIL_IN_LINE.matcher(AccountFormParser.line(line, LINE_MAX));
        String found = email.find() ? email.group(1) : "";
        return new Invitee(email.replaceFirst(" "), found);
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
