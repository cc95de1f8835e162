package onsite.runner.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import onsite.runner.language.Jars;

/// The copy of lodash that JavaScript and TypeScript submissions get.
public final class Lodash {
    private Lodash() {}

    /// The text of `lodash.min.js`.
    public static String source() {
        try {
            SortedMap<String, byte[]> files = Jars.entriesBeside(
                    "META-INF/maven/org.webjars.npm/lodash/pom.properties", path -> path.endsWith("/lodash.min.js"));
            return new String(files.firstEntry().getValue(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
