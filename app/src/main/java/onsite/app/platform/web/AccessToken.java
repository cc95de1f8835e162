package onsite.app.platform.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.terminal.AtomicFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The bearer token for single-user mode, stored in the data folder where only its owner can read it. It persists, so
/// that open tabs and scripts keep working after a restart.
public final class AccessToken {
    private static final String FILE = "token";
    private static final int BYTES = 16;

    private final String text;

    private AccessToken(String text) {
        this.text = text;
    }

    /// Empty if no server has used this folder, or the file holds something else.
    public static Optional<AccessToken> read(DataFolder home) {
        try {
            return Optional.of(Files.readString(home.directory().resolve(FILE)).strip())
                    .filter(text -> text.matches("[0-9a-f]{" + 2 * BYTES + "}"))
                    .map(AccessToken::new);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Creates one if the folder has none. If it can't be stored, it lasts until the server stops.
    public static AccessToken of(DataFolder home, SecureRandom random) {
        return read(home).orElseGet(() -> create(home, random));
    }

    private static AccessToken create(DataFolder home, SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        var token = new AccessToken(HexFormat.of().formatHex(bytes));
        try {
            AtomicFile.write(home.directory().resolve(FILE), token.text + "\n");
        } catch (IOException e) {
            LoggerFactory.getLogger(AccessToken.class).warn("the token can't be stored: {}", e.getMessage());
        }
        return token;
    }

    boolean matches(@Nullable String given) {
        return given != null
                && MessageDigest.isEqual(text.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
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
