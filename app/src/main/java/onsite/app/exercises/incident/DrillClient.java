package onsite.app.exercises.incident;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Optional;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.terminal.BadInputException;
import onsite.app.platform.text.Json;
import onsite.app.platform.web.AccessToken;

/// The HTTP client that sends `onsite drill` commands to the running server, which hosts the shop.
record DrillClient(int port, Optional<AccessToken> token) {

    private static final int CONNECT_MILLIS_MAX = 1_000;
    private static final int ANSWER_MILLIS_MAX = 300_000;

    static DrillClient find(CommandContext context) {
        DataFolder home = context.home();
        return RunningServerInfo.find(home, context.environment())
                .map(server -> new DrillClient(server.port(), AccessToken.read(home)))
                .orElseThrow(() -> new BadInputException(
                        "Drills run in Onsite's server. Start ./onsite in another terminal, and try again."));
    }

    String url(String path) {
        return "http://127.0.0.1:" + port + path;
    }

    /// @param body empty for a GET
    /// @throws BadInputException with the server's error message, if it rejects the request
    JsonNode send(String path, Optional<JsonNode> body) {
        try {
            var connection = (HttpURLConnection)
                    URI.create(url(DrillApi.PATH + path)).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(CONNECT_MILLIS_MAX);
            connection.setReadTimeout(ANSWER_MILLIS_MAX);
            connection.setRequestProperty("Accept", "application/json");
            token.ifPresent(it -> connection.setRequestProperty("Authorization", it.authorization()));
            if (body.isPresent()) {
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(Json.MAPPER.writeValueAsBytes(body.get()));
                }
            }
            boolean done = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            try (InputStream in = done ? connection.getInputStream() : connection.getErrorStream()) {
                JsonNode answer = Json.MAPPER.readTree(in);
                if (!done) {
                    throw new BadInputException(answer.path("detail").asText());
                }
                return answer;
            }
        } catch (IOException e) {
            throw new BadInputException("Onsite's server didn't answer: " + e.getMessage() + ".", e);
        }
    }
}
