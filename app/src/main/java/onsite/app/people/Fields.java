package onsite.app.people;

import io.javalin.http.Context;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.store.Tickets;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Refusal;

/// Reads what people type about themselves.
final class Fields {
    static final int NAME_MAX = 80;
    private static final int EMAIL_MAX = 200;
    private static final Pattern EMAIL_IN_LINE = Pattern.compile("[ ,;<(]*([^ ,;<>()@]+@[^ ,;<>()@]+)[ ,;>)]*");

    private Fields() {}

    /// Without passwords, so that no page shows one again.
    static Form form(Context context) {
        return new Form(Map.of(
                "name", line(Forms.field(context, "name"), NAME_MAX),
                "email", line(Forms.field(context, "email"), EMAIL_MAX).toLowerCase(Locale.ROOT)));
    }

    /// What an invitation's sender typed, such as `Ines <ines@example.org>`, as a name and an
    /// email.
    static Form invited(String line) {
        Matcher email = EMAIL_IN_LINE.matcher(line);
        String found = email.find() ? email.group(1).toLowerCase(Locale.ROOT) : "";
        return new Form(Map.of("name", email.replaceFirst(" ").strip(), "email", found));
    }

    /// The field `email`; the form gets a complaint if it isn't one.
    static String email(Form form) {
        if (!form.value("email").matches("[^@ ]+@[^@ ]+")) {
            form.complain("email", "Enter an email, such as ines@example.org.");
        }
        return form.value("email");
    }

    /// As it was typed, with any spaces around it.
    static String password(Context context, String field) {
        return Objects.requireNonNullElse(context.formParam(field), "");
    }

    /// The field `password`; the form gets a complaint if it isn't good enough.
    static String newPassword(Context context, Form form, String email) {
        String password = password(context, "password");
        Passwords.objection(password, email).ifPresent(why -> form.complain("password", why));
        return password;
    }

    /// One line without control characters, or those that turn the text around.
    static String line(String text, int lengthMax) {
        String plain = text.replaceAll("[\\p{Cc}\\p{Cs}\\p{Z}\\u202a-\\u202e\\u2066-\\u2069]+", " ")
                .strip();
        int length = Math.min(plain.codePointCount(0, plain.length()), lengthMax);
        return plain.substring(0, plain.offsetByCodePoints(0, length));
    }

    /// The secret at the end of a link.
    ///
    /// @throws Refusal if it can't be one
    static String whole(String secret) {
        if (!Tickets.isWhole(secret)) {
            throw new Refusal(
                    404,
                    "This link is broken",
                    "Part of it is missing, or something was added. Copy it again from the message that you got.");
        }
        return secret;
    }

    /// Where to go after signing in: always a page of this server.
    static String next(String wanted) {
        return wanted.matches("/(?![/\\\\])[!-~]{0,1000}") ? wanted : "/";
    }
}
