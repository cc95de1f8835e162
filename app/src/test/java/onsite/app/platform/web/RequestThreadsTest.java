package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.javalin.config.RoutesConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.platform.store.DataFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Virtual threads that computed, or waited inside a template, once froze whole servers.
class RequestThreadsTest {
    private final SecureRandom random = new SecureRandom();
    private final RequestGuard guard = new RequestGuard(random);
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final RouteTable site = new RouteTable(List.<Routes>of(RequestThreadsTest::probe), (_, _) -> {});

    private static void probe(RoutesConfig routes) {
        routes.get("/virtual", it -> it.result("" + Thread.currentThread().isVirtual()));
    }

    @Test
    void aGroupsRequestsRunOnPlatformThreads() throws Exception {
        try (var web = WebServer.startForGroup("127.0.0.1", 0, site, Optional.empty(), guard, registry)) {
            assertThat(new ApiClient(web.address(), Map.of()).get("/virtual").body())
                    .isEqualTo("false");
        }
    }

    @Test
    void onePersonsRequestsRunOnPlatformThreads(@TempDir Path home) throws Exception {
        AccessToken token = AccessToken.of(new DataFolder(home), random);
        try (var web = WebServer.start(0, site, Optional.empty(), guard, token, registry)) {
            var api = new ApiClient(web.address(), Map.of("Authorization", token.authorization()));

            assertThat(api.get("/virtual").body()).isEqualTo("false");
        }
    }
}
