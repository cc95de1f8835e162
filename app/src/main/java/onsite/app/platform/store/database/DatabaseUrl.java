package onsite.app.platform.store.database;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.platform.store.StoreException;

/// The address of a PostgreSQL database, as `--database` takes it:
/// `postgresql://user:password@host:port/name?sslmode=require`. It may also start with
/// `postgres://` or `jdbc:postgresql://`. Options may have the driver's names or
/// [libpq's][LibpqOptions].
///
/// Neither [#toString] nor any message contains the password.
public final class DatabaseUrl {
    private static final String HOST = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::\\d{1,5})?";

    /// The last `@` before the first `?` ends the password, so that most need no escapes.
    private static final Pattern FORM =
            Pattern.compile("(?:jdbc:)?postgres(?:ql)?://(?:(?<user>[^:?/]*)(?::(?<password>[^?]*))?@)?"
                    + "(?<hosts>%s(?:,%s)*)".formatted(HOST, HOST)
                    + "/(?<name>[^/?@\\s]+)(?:\\?(?<options>.*))?");

    private final String hosts;
    private final String name;
    private final Map<String, String> options;

    private DatabaseUrl(String hosts, String name, Map<String, String> options) {
        this.hosts = hosts;
        this.name = name;
        this.options = Map.copyOf(options);
    }

    /// @throws StoreException if it isn't such an address
    public static DatabaseUrl parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw new StoreException(
                    "The address of the database must look like postgresql://user:password@host/name.");
        }
        var options = new TreeMap<String, String>();
        for (String key : new String[] {"user", "password"}) {
            Optional.ofNullable(parts.group(key))
                    .filter(value -> !value.isEmpty())
                    .ifPresent(value -> options.put(key, decode(value.replace("+", "%2B"))));
        }
        options.putAll(query(Optional.ofNullable(parts.group("options")).orElse("")));
        var _ = decode(parts.group("name"));
        return new DatabaseUrl(parts.group("hosts"), parts.group("name"), LibpqOptions.toJdbc(options));
    }

    private static Map<String, String> query(String text) {
        var options = new TreeMap<String, String>();
        for (String option : text.split("&", -1)) {
            String[] pair = option.split("=", 2);
            if (LibpqOptions.isSupported(pair[0])) {
                options.put(pair[0], pair.length == 2 ? decode(pair[1]) : "");
            } else if (!option.isEmpty()) {
                // It may be the rest of a password with a bare & or ? in it.
                boolean secret = !pair[0].matches("\\w+")
                        || option.contains("@")
                        || options.keySet().stream().anyMatch(name -> name.endsWith("password"));
                throw new StoreException(
                        secret
                                ? "The address of the database has an unknown option, so remove it, or write a"
                                        + " password's & as %26 and its ? as %3F."
                                : "Onsite doesn't support the option " + pair[0]
                                        + ", so remove it from the address of the database.");
            }
        }
        return options;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // Without the cause, whose message quotes the text.
            throw new StoreException("In the address of the database, write each % sign as %25.");
        }
    }

    /// Has neither the user nor the password: they are among the [#properties].
    String jdbc() {
        return "jdbc:postgresql://" + hosts + "/" + name;
    }

    Properties properties() {
        var properties = new Properties();
        properties.putAll(options);
        return properties;
    }

    String name() {
        return name;
    }

    @Override
    public String toString() {
        String user = options.containsKey("user") ? options.get("user") + "@" : "";
        return "postgresql://" + user + hosts + "/" + name;
    }
}
