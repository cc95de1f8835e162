package onsite.app.platform.web;

import io.javalin.http.Context;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.text.Refusals;
import onsite.catalog.file.Sha256Builder;
import onsite.coach.memory.Rating;

/// Reads the fields of a submitted form, and query parameters.
public final class FormParams {
    private FormParams() {}

    /// Builds a URL with query parameters, omitting empty ones.
    public static String address(String page, Map<String, String> parameters) {
        String query = parameters.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + "=" + URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? page : page + "?" + query;
    }

    /// The non-blank fields, from the form or the query string. An answer chosen in `web/choices.jte` replaces the
    /// ambiguous text, unless that was edited too.
    ///
    /// @throws RefusalException if a value is too long
    public static Map<String, String> typed(Context context, List<String> names, int charactersMax) {
        Map<String, String> fields = new HashMap<>();
        for (String name : names) {
            String text = sent(context, name);
            String answer = sent(context, name + "-means");
            if (!answer.isEmpty() && text.equals(sent(context, name + "-asked"))) {
                text = answer;
            }
            if (!text.isEmpty()) {
                fields.put(name, withinLimit(name, text, charactersMax));
            }
        }
        return fields;
    }

    private static String sent(Context context, String name) {
        String sent = context.formParam(name);
        return Objects.requireNonNullElse(sent == null ? context.queryParam(name) : sent, "")
                .strip();
    }

    /// Whether something else was saved after this form was opened, such as in another tab. The
    /// field `seen` has the time of the version that the form was opened with.
    public static boolean isOutdated(Context context, Instant latest) {
        String seen = context.formParam("seen");
        return seen != null && !seen.equals(seen(Optional.of(latest)));
    }

    /// The value of the field `seen`.
    ///
    /// @param latest empty if nothing was saved yet
    public static String seen(Optional<Instant> latest) {
        return latest.map(at -> String.valueOf(at.toEpochMilli())).orElse("");
    }

    /// The value of the field `seen` for a text that has no time of its own.
    public static String seen(String saved) {
        return new Sha256Builder().add(saved).hex();
    }

    /// A query parameter, as it was sent.
    public static Optional<String> query(Context context, String name) {
        return Optional.ofNullable(context.queryParam(name));
    }

    /// Trimmed; empty if it's missing.
    public static String field(Context context, String name) {
        return Objects.requireNonNullElse(context.formParam(name), "").strip();
    }

    /// A required field, trimmed.
    ///
    /// @throws RefusalException if it's missing, blank or too long
    public static String text(Context context, String name, int charactersMax) {
        String value = optionalText(context, name, charactersMax);
        if (value.isEmpty()) {
            throw Refusals.invalid("Missing field", "The field '" + name + "' is empty: fill it in.");
        }
        return value;
    }

    /// Like [#text], for a field that may be empty.
    public static String optionalText(Context context, String name, int charactersMax) {
        return withinLimit(name, field(context, name), charactersMax);
    }

    private static String withinLimit(String name, String value, int charactersMax) {
        // A browser counts a line break as one character, but sends two.
        if (value.replace("\r\n", "\n").length() > charactersMax) {
            throw Refusals.invalid(
                    "Too long",
                    String.format(Locale.ROOT, "The field '%s' takes up to %,d characters.", name, charactersMax));
        }
        return value;
    }

    /// The field `rating`.
    ///
    /// @throws RefusalException if it's missing or not a rating
    public static Rating rating(Context context) {
        return Rating.of(integer(context, "rating"))
                .orElseThrow(
                        () -> Refusals.invalid("No such rating", "Choose 1 (again), 2 (hard), 3 (good) or 4 (easy)."));
    }

    /// @throws RefusalException if it's missing or not an integer
    public static int integer(Context context, String name) {
        String text = text(context, name, 20);
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw Refusals.invalid(
                    "Not a number", "The field '" + name + "' needs a whole number, not '" + text + "'.");
        }
    }
}
