package onsite.app.group.people;

import io.javalin.http.Context;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import onsite.app.platform.html.Form;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;

/// Parses and sanitizes the fields of account forms.
final class AccountFormParser {
    static final int NAME_MAX = 80;
    static final int EMAIL_MAX = 200;

    private AccountFormParser() {}

    /// Omits passwords, so that no page echoes one.
    static Form form(Context context) {
        var form = new Form(Map.of(
                "name",
                line(FormParams.field(context, "name")),
                "email",
                line(FormParams.field(context, "email")).toLowerCase(Locale.ROOT)));
        if (isLonger(form.value("name"), NAME_MAX)) {
            form.complain("name", "Use a name with at most " + NAME_MAX + " characters.");
        }
        return form;
    }

    static boolean isLonger(String text, int lengthMax) {
        return text.codePointCount(0, text.length()) > lengthMax;
    }

    /// Reads the field `email`; adds a form error if it's invalid.
    static String email(Form form) {
        if (isLonger(form.value("email"), EMAIL_MAX)) {
            form.complain("email", "Use an email with at most " + EMAIL_MAX + " characters.");
        } else if (!form.value("email").matches("[^@ ]+@[^@ ]+")) {
            form.complain("email", "Enter an email, such as ines@example.org.");
        }
        return form.value("email");
    }

    /// Not trimmed.
    static String password(Context context, String field) {
        return Objects.requireNonNullElse(context.formParam(field), "");
    }

    /// Reads the field `password`; adds a form error if it's too weak.
    static String newPassword(Context context, Form form, String email) {
        String password = password(context, "password");
        PasswordHasher.objection(password, email).ifPresent(why -> form.complain("password", why));
        return password;
    }

    /// Reduces text to one line, without control characters or bidi overrides.
    static String line(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cs}\\p{Z}\\u202a-\\u202e\\u2066-\\u2069]+", " ")
                .strip();
    }

    /// Like [#line(String)], but drops the rest of a long text.
    static String line(String text, int lengthMax) {
        String plain = line(text);
        int length = Math.min(plain.codePointCount(0, plain.length()), lengthMax);
        return plain.substring(0, plain.offsetByCodePoints(0, length));
    }

    /// Validates the secret at the end of a link.
    ///
    /// @throws RefusalException if it's malformed
    static String whole(String secret) {
        if (!AuthTokenStore.isWellFormed(secret)) {
            throw Refusals.notFound(
                    "This link is broken",
                    "Part of it is missing, or something was added. Copy it again from the message that you got.");
        }
        return secret;
    }

    /// The redirect target after signing in: always a local path, to prevent open redirects.
    static String next(String wanted) {
        return wanted.matches("/(?![/\\\\])[!-~]{0,1000}") ? wanted : "/";
    }
}
