package onsite.app.platform.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.Random;
import onsite.app.platform.store.StoreException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGProperty;

class DatabaseUrlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://ada:s%40c+ret@db.example:5433/course?sslmode=require",
                "postgres://ada:s@c+ret@db.example:5433/course?sslmode=require",
                "jdbc:postgresql://db.example:5433/course?user=ada&password=s@c%2Bret&sslmode=require"
            })
    void everyFormMeansTheSame(String text) {
        DatabaseUrl url = DatabaseUrl.parse(text);

        assertThat(url.jdbc()).isEqualTo("jdbc:postgresql://db.example:5433/course");
        assertThat(url.properties())
                .containsEntry("user", "ada")
                .containsEntry("password", "s@c+ret")
                .containsEntry("sslmode", "require");
        assertThat(url).hasToString("postgresql://ada@db.example:5433/course");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mysql://ada:secret@host/course",
                "postgresql://ada:secret@host",
                "postgresql://ada:secret%@host/course",
                "postgresql://ada:secret?@host/course",
                "postgresql://ada:12/a?secret=@host/course",
                "postgresql://host/course?password=a&secret=b",
                "postgresql://ada:secret@host/course?sslrootcert=system&sslmode=require",
                "postgresql://ada:secret@host/course?target_session_attrs=standby"
            })
    void aMistakeIsRefusedWithoutThePassword(String text) {
        assertThatThrownBy(() -> DatabaseUrl.parse(text))
                .isInstanceOf(StoreException.class)
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @Test
    void anyEscapedPasswordArrivesUnchanged() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var password = new StringBuilder();
            random.ints(1 + random.nextInt(12), ' ', 256).forEach(password::appendCodePoint);
            String escaped = URLEncoder.encode(password.toString(), StandardCharsets.UTF_8)
                    .replace("+", "%20");
            DatabaseUrl url = DatabaseUrl.parse("postgresql://ada:" + escaped + "@[::1]/course");

            assertThat(url.properties()).containsEntry("password", password.toString());
            assertThat(url).hasToString("postgresql://ada@[::1]/course");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "channel_binding=require, channelBinding, require",
        "channelBinding=require, channelBinding, require",
        "require_auth=scram-sha-256, requireAuth, scram-sha-256",
        "gssencmode=require, gssEncMode, require",
        "connect_timeout=10&keepalives_idle=5, connectTimeout, 10",
        "target_session_attrs=read-write, targetServerType, primary",
        "sslrootcert=system, sslmode, verify-full",
        "sslrootcert=root.crt&sslmode=require, sslmode, verify-ca"
    })
    void anOptionMeansWhatItMeansToPsql(String query, String name, String value) {
        Properties properties =
                DatabaseUrl.parse("postgresql://host/course?" + query).properties();

        assertThat(properties).containsEntry(name, value);
        assertThat(properties.stringPropertyNames()).allMatch(each -> PGProperty.forName(each) != null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslcrl", "ssl_min_protocol_version", "sslMode", "hostaddr"})
    void anOptionThatTheDriverWouldIgnoreIsRefusedByName(String name) {
        assertThatThrownBy(() -> DatabaseUrl.parse("postgresql://ada:secret@host/course?" + name + "=x"))
                .hasMessageContaining(name);
    }
}
