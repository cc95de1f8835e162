package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import onsite.localmodels.models.ModelException;
import onsite.localmodels.models.PretrainedModel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelDownloaderTest {
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> authorizations = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    /// @param location for each path
    /// @return its host and port
    private String serve(int status, UnaryOperator<String> location) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        server.createContext("/", exchange -> {
            try (exchange) {
                authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                exchange.getResponseHeaders()
                        .add("Location", location.apply(exchange.getRequestURI().getPath()));
                exchange.sendResponseHeaders(status, -1);
            }
        });
        server.start();
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private static InputStream open(String address) throws ModelException {
        PretrainedModel model = PretrainedModel.MEANING;
        return new ModelDownloader(address).open(model, model.files().getFirst());
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308})
    void aRedirectIsFollowedAndThePasswordStaysWithItsServer(int status) throws Exception {
        String storage = serve(200, path -> path);
        String mirror = serve(status, path -> path.equals("/moved") ? "http://" + storage + "/file" : "/moved");

        open("http://ada:s%40+t@" + mirror).close();

        assertThat(authorizations).containsExactly("Basic YWRhOnNAK3Q=", "Basic YWRhOnNAK3Q=", "null");
    }

    @ParameterizedTest
    @CsvSource({"308, /again, keeps redirecting", "302, file:/model, invalid address", "401, /, status 401"})
    void aMirrorThatLeadsNowhereGetsASentence(int status, String location, String sentence) throws IOException {
        String mirror = serve(status, _ -> location);

        assertThatThrownBy(() -> open("http://ada:secret@" + mirror))
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("secret");
    }

    @Test
    void anInvalidAddressIsRefusedWithoutItsPassword() {
        assertThatThrownBy(() -> open("http://ada:secret%@127.0.0.1"))
                .hasMessageStartingWith("HF_ENDPOINT must")
                .hasNoCause();
    }
}
