package onsite.localmodels.questions;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads this package's resource files. Each entry is `name: text`, and continues on indented lines.
final class WordListReader {
    private WordListReader() {}

    static List<Map.Entry<String, String>> read(String file) {
        try (InputStream in = WordListReader.class.getResourceAsStream(file)) {
            String lines = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .collect(Collectors.joining("\n"));
            return Stream.of(lines.strip().split("\n+(?! )"))
                    .map(entry -> entry.split(":", 2))
                    .map(parts -> Map.entry(parts[0], parts[1].strip()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
