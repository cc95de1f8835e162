package onsite.app.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
                "postgresql://ada:secret?@host/course"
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
}
