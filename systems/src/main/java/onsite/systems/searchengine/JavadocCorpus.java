package onsite.systems.searchengine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import onsite.systems.run.SystemGuide;

/// A corpus of real text to search: the Javadoc in the JDK's source. Most JDKs include it.
public final class JavadocCorpus {
    private static final Path SOURCE = Path.of(System.getProperty("java.home"), "lib", "src.zip");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*\\*(.{100,}?)\\*/\\s*(?:@\\w+\\s*)*([^\\n{;]+)");

    private JavadocCorpus() {}

    public static boolean exist() {
        return Files.exists(SOURCE);
    }

    /// A fallback corpus that is quick to read: these systems' READMEs.
    static List<Document> substitutes(int max) {
        var documents = new ArrayList<Document>();
        for (SystemGuide guide : SystemGuide.all()) {
            for (String paragraph : guide.text().split("\n\n")) {
                if (paragraph.length() > 100 && documents.size() < max) {
                    String id = guide.slug() + "-" + documents.size();
                    documents.add(new Document(id, guide.name(), paragraph, 0));
                }
            }
        }
        return documents;
    }

    /// @param max how many to read
    public static List<Document> read(int max) throws IOException {
        if (!exist()) {
            return substitutes(max);
        }
        var documents = new ArrayList<Document>();
        try (var zip = new ZipFile(SOURCE.toFile())) {
            var files = zip.entries();
            while (files.hasMoreElements() && documents.size() < max) {
                var file = files.nextElement();
                if (!file.getName().matches("java.base/java/.*[a-z]\\.java")) {
                    continue;
                }
                String name = file.getName().replaceAll(".*/|\\.java", "");
                String code = new String(zip.getInputStream(file).readAllBytes(), StandardCharsets.UTF_8);
                var comments = COMMENT.matcher(code);
                while (comments.find() && documents.size() < max) {
                    String text = comments.group(1).replaceAll("(?m)^\\s*\\*|<[^>]*>", "");
                    documents.add(new Document(
                            name + "-" + documents.size(),
                            name + ": " + comments.group(2).strip(),
                            text.strip(),
                            0));
                }
            }
        }
        return documents;
    }
}
