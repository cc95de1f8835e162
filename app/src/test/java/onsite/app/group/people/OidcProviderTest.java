package onsite.app.group.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import onsite.app.platform.text.RefusalException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// What the administrator finds in the log when signing in fails.
class OidcProviderTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(OidcProvider.class);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final HttpServer server;
    private final String address;

    OidcProviderTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        describe("/common/v2.0", "/{tenantid}/v2.0");
        describe("/slash", "/slash/");
        describe("/campus", "/campus");
        serve("/token", 401, "{'error':'invalid_client','error_description':'The secret expired.\\r\\nTrace ID: 7'}");
        server.start();
        logged.start();
        logger.addAppender(logged);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(logged);
        server.stop(0);
    }

    private void describe(String path, String issuer) {
        serve(path + "/.well-known/openid-configuration", 200, """
                {'issuer':'HERE%s','authorization_endpoint':'HERE/authorize','token_endpoint':'HERE/token',
                 'jwks_uri':'HERE/keys','subject_types_supported':['public']}
                """.formatted(issuer)
                .replace("HERE", address));
    }

    private void serve(String path, int status, String json) {
        byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    private OidcProvider provider(String path) {
        return OidcProvider.of(Map.of(
                        "ONSITE_OIDC_ISSUER", address + path, "ONSITE_OIDC_CLIENT", "a", "ONSITE_OIDC_SECRET", "b"))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "/common/v2.0, /{tenantid}/v2.0 with your tenant's ID",
        "/slash, '/slash/, and ONSITE_OIDC_ISSUER must match'",
        "/missing, 'status 404, so check ONSITE_OIDC_ISSUER'",
        "/campus, invalid_client The secret expired. Trace ID: 7"
    })
    void theLogHasTheReason(String path, String reason) {
        assertThatThrownBy(
                        () -> provider(path).identify(new OidcProvider.Attempt("", "/"), "code", URI.create(address)))
                .isInstanceOf(RefusalException.class);

        assertThat(logged.list.getLast().getFormattedMessage()).contains(reason);
    }

    @Test
    void anErrorInTheCallbackIsLoggedOnOneLineAndNotShown() {
        RefusalException refusal = provider("/campus").refused("invalid_scope", "No profile\nhere");

        assertThat(logged.list.getLast().getFormattedMessage()).endsWith("invalid_scope No profile here");
        assertThat(refusal.detail()).doesNotContain("profile");
    }
}
