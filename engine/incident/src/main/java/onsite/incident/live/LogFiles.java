package onsite.incident.live;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// One file of JSON lines for each server, for `grep` and `jq`. Thread-safe.
final class LogFiles implements AutoCloseable {
    private static final long CHARACTERS_MAX = 512L << 20;
    private static final Pattern NAME =
            Pattern.compile("(catalog|orders|payments|mailer)-\\d|balancer|database|monitor|support");

    private final Path folder;
    private final Map<String, Writer> files = new TreeMap<>();
    private long written;
    private boolean closed;

    LogFiles(Path folder) {
        this.folder = folder;
    }

    /// Appends a line, unless the logs are full or the server's name is invalid.
    ///
    /// @return whether it was kept
    synchronized boolean append(String server, String line) throws IOException {
        written += line.length();
        if (closed || written > CHARACTERS_MAX) {
            return false;
        }
        Writer file = files.get(server);
        if (file == null && NAME.matcher(server).matches()) {
            file = Files.newBufferedWriter(folder.resolve(server + ".jsonl"));
            files.put(server, file);
        }
        if (file != null) {
            file.write(line + "\n");
        }
        return file != null;
    }

    /// @return the files
    synchronized List<Path> flush() throws IOException {
        if (!closed) {
            for (Writer file : files.values()) {
                file.flush();
            }
        }
        return files.keySet().stream()
                .map(server -> folder.resolve(server + ".jsonl"))
                .toList();
    }

    /// The latest lines that match, the oldest first. Each line starts with its time.
    List<String> find(Predicate<String> matches, int most) {
        var found = new TreeSet<String>();
        try {
            for (Path file : flush()) {
                try (var reader =
                        new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                    reader.lines()
                            .filter(line -> line.endsWith("}"))
                            .filter(matches)
                            .forEach(line -> {
                                found.add(line);
                                if (found.size() > most) {
                                    found.removeFirst();
                                }
                            });
                }
            }
        } catch (IOException e) {
            throw ShopException.broken("The log files in " + folder + " can't be read.");
        }
        return List.copyOf(found);
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        for (Writer file : files.values()) {
            file.close();
        }
    }
}
