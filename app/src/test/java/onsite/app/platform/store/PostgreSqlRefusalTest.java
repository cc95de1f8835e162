package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The test server trusts every user, and has no TLS.
@Tag("slow")
class PostgreSqlRefusalTest {
    private static void assertRefused(String url, String... reasons) {
        assertThatThrownBy(() -> Store.open(url).close())
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll(reasons)
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sslmode=verify-full | check the host, sslmode and sslrootcert | does not support SSL",
                "sslmode=sometimes | check its address | sometimes",
                "channel_binding=require | can't be used | hannel binding",
                "require_auth=scram-sha-256 | can't be used | uthentication",
                "user=nobody | check the user and pg_hba.conf | nobody",
                "options=-c%20default_transaction_read_only=on | read-only | primary"
            })
    void theReasonIsTheRealOne(String option, String advice, String detail) {
        assertRefused(Databases.newPostgreSql() + "&" + option, advice, detail);
    }

    @Test
    void onlyADatabaseWithOtherTablesIsCalledForeign() throws SQLException {
        String url = Databases.newPostgreSql();
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("create table shop (id int)");
        }

        assertRefused(url, "isn't from Onsite");
    }
}
