package onsite.app.platform.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.AtomicFile;
import onsite.catalog.file.Sha256Builder;
import org.slf4j.LoggerFactory;

/// The bearer token for single-user mode, stored in the data folder where only its owner can read it. It persists, so
/// that open tabs and scripts keep working after a restart.
public final class AccessToken {
    private static final String FILE = "token";
    private static final String COOKIE_FILE = "cookie";
    private static final int BYTES = 16;

    private final String text;
    private final Optional<String> cookie;

    private AccessToken(String text, Optional<String> cookieSecret) {
        this.text = text;
        // A new token also ends the cookies that the old one was traded for.
        this.cookie = cookieSecret.map(
                secret -> new Sha256Builder().add(secret).add(text).hex());
    }

    /// For a client, so it has no cookie. Empty if no server has used this folder, or the file holds something else.
    public static Optional<AccessToken> read(DataFolder home) {
        return readSecret(home.directory().resolve(FILE)).map(text -> new AccessToken(text, Optional.empty()));
    }

    /// For a server. Creates the secrets that the folder lacks. One that can't be stored lasts until the server stops.
    public static AccessToken of(DataFolder home, SecureRandom random) {
        return new AccessToken(
                secret(home.directory().resolve(FILE), random),
                Optional.of(secret(home.directory().resolve(COOKIE_FILE), random)));
    }

    private static Optional<String> readSecret(Path file) {
        try {
            return Optional.of(Files.readString(file).strip())
                    .filter(text -> text.matches("[0-9a-f]{" + 2 * BYTES + "}"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String secret(Path file, SecureRandom random) {
        return readSecret(file).orElseGet(() -> create(file, random));
    }

    private static String create(Path file, SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String secret = HexFormat.of().formatHex(bytes);
        try {
            AtomicFile.write(file, secret + "\n");
        } catch (IOException e) {
            LoggerFactory.getLogger(AccessToken.class)
                    .warn("the {} can't be stored: {}", file.getFileName(), e.getMessage());
        }
        return secret;
    }

    boolean matches(String given) {
        return isEqual(text, given);
    }

    boolean matchesCookie(String given) {
        return isEqual(cookie(), given);
    }

    private static boolean isEqual(String secret, String given) {
        return MessageDigest.isEqual(secret.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }

    /// The secret that browsers get in place of the token, because they send a cookie to every port of its host.
    String cookie() {
        return cookie.orElseThrow();
    }

    String text() {
        return text;
    }

    /// The value of the header `Authorization`.
    public String authorization() {
        return "Bearer " + text;
    }

    /// The URL that signs a browser in.
    public String link(int port) {
        return WebServer.address(port) + "/?token=" + text;
    }
}
