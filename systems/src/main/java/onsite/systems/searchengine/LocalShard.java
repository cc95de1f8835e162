package onsite.systems.searchengine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import onsite.systems.blocks.log.Log;
import onsite.systems.blocks.search.InvertedIndex;
import onsite.systems.blocks.search.Statistics;
import onsite.systems.blocks.search.Tokenizer;
import onsite.systems.blocks.trie.Trie;

/// This server's shard of the documents.
///
/// The source of truth is a log on disk. The index is in memory, and we rebuild it at each start. That's simple, and
/// the two can't diverge. The price is a slow start: about a second for every few thousand documents.
final class LocalShard implements Shard {
    private final ObjectMapper json = new ObjectMapper();
    private final InvertedIndex index = new InvertedIndex();
    private final Trie completions = new Trie();
    private final Map<String, Document> documents = new ConcurrentHashMap<>();
    private final Map<String, Snippet> snippets = new ConcurrentHashMap<>();
    private final Log log;
    private volatile Duration delay = Duration.ZERO;

    /// @param folder has a log for each server. We read all of them: if the number of servers has
    ///   changed, some of our documents are in the logs of others.
    LocalShard(Path folder, int number, int servers) throws IOException {
        Files.createDirectories(folder);
        log = new Log(folder.resolve("documents-" + number + ".log"));
        try (var logs = Files.newDirectoryStream(folder, "documents-*.log")) {
            for (Path each : logs) {
                Log.read(each, line -> load(line, number, servers));
            }
        }
        documents.values().forEach(this::index);
    }

    /// The number of the shard that stores a document.
    static int numberOf(String id, int servers) {
        return Math.floorMod(id.hashCode(), servers);
    }

    private void load(String line, int number, int servers) {
        Document document;
        try {
            document = json.readValue(line, Document.class);
        } catch (JsonProcessingException e) {
            return; // another server is writing this line right now, and it isn't one of ours
        }
        if (numberOf(document.id(), servers) == number) {
            documents.merge(document.id(), document, (one, other) -> one.version() > other.version() ? one : other);
        }
    }

    @Override
    public synchronized void put(Document document) {
        Document before = documents.get(document.id());
        // The clock may jump back, but the newest version must stay the newest.
        long version = before == null ? document.version() : Math.max(document.version(), before.version() + 1);
        var stored = new Document(document.id(), document.title(), document.text(), version);
        try {
            log.append(json.writeValueAsString(stored));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a document is only text", e);
        }
        documents.put(stored.id(), stored);
        index(stored);
    }

    private void index(Document document) {
        var snippet = new Snippet(document.text());
        snippets.put(document.id(), snippet);
        var words = new ArrayList<>(Tokenizer.of(document.title()));
        words.addAll(snippet.words());
        index.put(document.id(), words);
        new HashSet<>(words).forEach(completions::add);
    }

    @Override
    public Statistics statistics(List<String> words) {
        return index.statistics(words);
    }

    @Override
    public Results search(Question question) {
        LockSupport.parkNanos(delay.toNanos());
        var words = new HashSet<>(question.query().words());
        var matches = index.search(question.query(), question.collection(), question.limit());
        var hits = matches.hits().stream()
                .map(hit -> {
                    Document document = Objects.requireNonNull(documents.get(hit.id()));
                    return new Hit(
                            hit.id(),
                            document.title(),
                            hit.score(),
                            Objects.requireNonNull(snippets.get(hit.id())).around(words));
                })
                .toList();
        return new Results(matches.total(), hits);
    }

    @Override
    public List<Trie.Completion> complete(String prefix) {
        return completions.complete(prefix);
    }

    /// Injects this much latency into each search.
    void slowDown(int millis) {
        delay = Duration.ofMillis(millis);
    }

    @Override
    public void close() {
        log.close();
    }
}
