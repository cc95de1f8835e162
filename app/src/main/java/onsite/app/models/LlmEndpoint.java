package onsite.app.models;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.Set;

/// The endpoint and credentials of the candidate's language model.
///
/// @param address the base URL, before `/chat/completions`
/// @param model its name on that server
/// @param key empty if the server needs none
public record LlmEndpoint(URI address, String model, String key) {
    private static final int PORT_MAX = 65_535;

    /// Normalizes a pasted URL. Empty unless it's HTTP or HTTPS, without credentials or a query.
    public static Optional<URI> address(String typed) {
        try {
            var uri = new URI(typed.strip().replaceFirst("(?:/chat/completions)?/*$", ""));
            boolean plain = Set.of("http", "https").contains(String.valueOf(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getPort() <= PORT_MAX
                    && uri.getUserInfo() == null
                    && uri.getQuery() == null
                    && uri.getFragment() == null;
            return Optional.of(uri).filter(_ -> plain).map(it -> it.getPath().isEmpty() ? it.resolve("/v1") : it);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /// Whether it can be sent in a header.
    public static boolean isKey(String typed) {
        return typed.matches("[!-~]*");
    }

    /// With its port, if it has one.
    public String host() {
        return address.getAuthority();
    }

    public boolean isOnThisMachine() {
        return address.getHost().matches("(?i)localhost|127(?:\\.\\d+){3}|\\[::1]");
    }

    public boolean isEncrypted() {
        return address.getScheme().equals("https");
    }

    /// Without the key, so that it can't end up in a log.
    @Override
    public String toString() {
        return model + " at " + address;
    }
}
