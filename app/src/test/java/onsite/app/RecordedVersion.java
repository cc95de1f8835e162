package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import onsite.app.platform.command.CommandContext;

/// What somebody did with an older version of Onsite for ten days, and what that version showed
/// afterwards. `src/test/recorded/README.md` describes the files.
///
/// Opens the records only as a candidate could: with commands and over HTTP.
///
/// @param format of the store, which names the version
public record RecordedVersion(int format) {
    /// The morning after the last day. Days began at midnight UTC.
    public static final Clock MORNING = Clock.fixed(Instant.parse("2026-12-10T08:00:00Z"), ZoneOffset.UTC);

    /// The last release. Only its record has commands, requests and the names that code may use.
    public static final RecordedVersion LAST = new RecordedVersion(232);

    private static final Path RECORDED = Path.of("src/test/recorded").toAbsolutePath();
    private static final String MONTHS = "\\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]*\\b";
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Where people find the facts.
    public enum Source {
        /// The data folder, opened where it is.
        FOLDER,
        /// The export, imported into an empty folder.
        EXPORT,
        /// What this version exports from the data folder, imported into an empty folder.
        NEW_EXPORT
    }

    public Path file(String name) {
        return RECORDED.resolve(String.valueOf(format)).resolve(name);
    }

    public String text(String name) throws IOException {
        return Files.readString(file(name));
    }

    public JsonNode json(String name) throws IOException {
        return JSON.readTree(file(name).toFile());
    }

    /// The exercises of format 200.
    public static Path content(Path temp) throws IOException {
        return new RecordedVersion(200).exercises(temp);
    }

    /// Copies the few exercises that there were, so that new ones don't change the facts.
    public Path exercises(Path temp) throws IOException {
        return gather("content", temp);
    }

    /// Copies the files that the recorded commands name.
    public Path files(Path temp) throws IOException {
        return gather("files", temp);
    }

    /// Each record only has what those before it lack, or what replaces their files. Format 40 shares the files of 200.
    private Path gather(String name, Path temp) throws IOException {
        Path all = Files.createDirectory(temp.resolve(name));
        for (int layer : new int[] {80, 200, 223, 226, 227, 232}) {
            Path folder = new RecordedVersion(layer).file(name);
            if (layer <= Math.max(format, 200) && Files.exists(folder)) {
                copy(folder, all);
            }
        }
        return all;
    }

    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /// Makes a data folder with everything that was recorded.
    public Path open(Source source, Path temp, Path content) throws IOException {
        Path home = Files.createDirectory(temp.resolve("home"));
        Path export = temp.resolve("export.json");
        switch (source) {
            case FOLDER -> unpack("onsite.db.gz", home.resolve("onsite.db"));
            case EXPORT -> {
                unpack("export.json.gz", export);
                run(home, content, "import", export.toString());
            }
            case NEW_EXPORT -> {
                Path old = Files.createDirectory(temp.resolve("old"));
                unpack("onsite.db.gz", old.resolve("onsite.db"));
                run(old, content, "export", export.toString());
                run(home, content, "import", export.toString());
            }
        }
        return home;
    }

    private void unpack(String name, Path to) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file(name)))) {
            Files.copy(in, to);
        }
    }

    /// Runs a command on [#MORNING], and requires that it succeeds.
    public static Ran run(Path home, Path content, String... words) {
        Ran ran = ran(home, content, words);
        assertThat(ran.exit()).as("%s: %s", String.join(" ", words), ran.err()).isZero();
        return ran;
    }

    public static Ran ran(Path home, Path content, String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, content, MORNING, port -> port, words);
    }

    public static CommandContext surroundings(Path home, Path content) {
        return surroundings(home, content, MORNING);
    }

    public static CommandContext surroundings(Path home, Path content, Clock clock) {
        return TestContext.of(home, content, System.out, clock);
    }

    /// What a reader sees of a page, and what is in its forms. Short names of months, so that a
    /// date is the same everywhere.
    public static String readable(String html) {
        return RecordedPractice.text(html.replaceAll("<input[^>]* value=\"([^\"]*)\"[^>]*>", "\n$1\n"))
                .replaceAll(MONTHS, "$1")
                .replaceAll("\\s+", " ");
    }
}
