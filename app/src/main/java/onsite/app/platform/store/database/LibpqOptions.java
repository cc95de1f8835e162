package onsite.app.platform.store.database;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import onsite.app.platform.store.StoreException;
import onsite.exercise.text.HumanFormat;
import org.postgresql.PGProperty;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/// Translates a URL's options from libpq's names, which `psql` and hosting providers use, to the JDBC driver's. The
/// driver ignores a name that it doesn't know, even one that asks for protection.
final class LibpqOptions {
    private static final Map<String, String> NAMES = Map.of(
            "application_name", "ApplicationName",
            "channel_binding", "channelBinding",
            "connect_timeout", "connectTimeout",
            "gssencmode", "gssEncMode",
            "keepalives", "tcpKeepAlive",
            "krbsrvname", "kerberosServerName",
            "load_balance_hosts", "loadBalanceHosts",
            "require_auth", "requireAuth",
            "sslnegotiation", "sslNegotiation",
            "target_session_attrs", "targetServerType");

    /// For the options whose values differ, too.
    private static final Map<String, Map<String, String>> VALUES = Map.of(
            "keepalives", Map.of("0", "false", "1", "true"),
            "load_balance_hosts", Map.of("disable", "false", "random", "true"),
            "target_session_attrs", Map.of("any", "any", "read-write", "primary", "primary", "primary"));

    /// Tuning that the driver has no setting for. Nothing is less safe without it.
    private static final Set<String> IGNORED = Set.of(
            "client_encoding",
            "fallback_application_name",
            "keepalives_count",
            "keepalives_idle",
            "keepalives_interval",
            "sslcompression",
            "tcp_user_timeout");

    private LibpqOptions() {}

    /// Whether libpq or the driver has this option, and Onsite can honor it.
    static boolean isSupported(String name) {
        return NAMES.containsKey(name) || IGNORED.contains(name) || PGProperty.forName(name) != null;
    }

    /// @throws StoreException for a value that can't be honored
    static Map<String, String> toJdbc(Map<String, String> options) {
        var jdbc = new TreeMap<String, String>();
        options.forEach((name, value) -> jdbc.put(NAMES.getOrDefault(name, name), value(name, value)));
        jdbc.keySet().removeAll(IGNORED);
        if (jdbc.remove("sslrootcert", "system")) {
            jdbc.putIfAbsent("sslmode", "verify-full");
            if (!"verify-full".equals(jdbc.get("sslmode"))) {
                throw new StoreException(
                        "In the address of the database, sslrootcert=system needs sslmode=verify-full.");
            }
            jdbc.put("sslfactory", DefaultJavaSSLFactory.class.getName());
        } else if (jdbc.containsKey("sslrootcert")) {
            jdbc.replace("sslmode", "require", "verify-ca"); // libpq checks the certificate once it has a root
        }
        return jdbc;
    }

    private static String value(String name, String value) {
        Map<String, String> values = VALUES.getOrDefault(name, Map.of(value, value));
        String translated = values.get(value);
        if (translated == null) {
            throw new StoreException("In the address of the database, %s must be %s."
                    .formatted(
                            name,
                            HumanFormat.list(
                                    new TreeSet<>(values.keySet()).stream().toList(), "or")));
        }
        return translated;
    }
}
