package onsite.app.platform.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A reference page from `content/handouts`.
///
/// @param text Markdown, without the title
public record ReferencePage(String id, String title, String text) {
    public static final String PATH = "/handouts";

    private static final Logger log = LoggerFactory.getLogger(ReferencePage.class);

    /// Sorted by file name. Empty if there is no such folder; read errors are logged.
    public static List<ReferencePage> read(Path content) {
        Path folder = content.resolve("handouts");
        var handouts = new ArrayList<ReferencePage>();
        if (!Files.isDirectory(folder)) {
            return handouts;
        }
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.matches("[a-z0-9-]+\\.md")) {
                    handouts.add(of(name.replace(".md", ""), Files.readString(file)));
                }
            }
        } catch (IOException e) {
            log.warn("can't read the handouts in {}: {}", folder, e.toString());
        }
        return handouts;
    }

    static ReferencePage of(String id, String markdown) {
        String[] parts = markdown.strip().split("\\R", 2);
        return new ReferencePage(id, parts[0].replaceFirst("^\\W+", ""), parts.length == 2 ? parts[1].strip() : "");
    }

    public String address() {
        return PATH + "/" + id;
    }

    /// The first sentence.
    public String about() {
        return text.split("(?<=\\.)\\s", 2)[0];
    }
}
