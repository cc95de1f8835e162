package onsite.systems.searchengine;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.blocks.search.Tokenizer;
import onsite.systems.run.Traffic;
import onsite.systems.run.WarmUp;

/// The search engine's load generator. It stores 2,000 documents, and then searches for two consecutive words from a
/// random one.
public final class SearchEngineClients implements Traffic {
    public static final WarmUp WARM_UP =
            new WarmUp(2, ports -> new SearchEngineClients(ports, JavadocCorpus.substitutes(20)));

    private static final int DOCUMENTS = 2_000;
    private static final int WRITERS = 32;

    private final PooledHttpClient http;
    private final ObjectMapper json = new ObjectMapper();
    private final List<List<String>> texts;

    public SearchEngineClients(List<Integer> ports) throws IOException, InterruptedException {
        this(ports, JavadocCorpus.read(DOCUMENTS));
    }

    private SearchEngineClients(List<Integer> ports, List<Document> documents)
            throws IOException, InterruptedException {
        texts = documents.stream()
                .map(document -> Tokenizer.of(document.text()))
                .filter(words -> words.size() > 1)
                .toList();
        http = new PooledHttpClient(ports.getFirst());
        try (var writers = Executors.newFixedThreadPool(WRITERS)) {
            for (var stored :
                    writers.invokeAll(documents.stream().map(this::storing).toList())) {
                stored.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("Can't store the documents", e);
        }
    }

    private Callable<byte[]> storing(Document document) {
        var content = new Search.NewDocument(document.title(), document.text());
        return () -> http.send("PUT", "/documents/" + document.id(), json.writeValueAsBytes(content));
    }

    @Override
    public void request(boolean hot) throws IOException {
        var random = ThreadLocalRandom.current();
        var words = texts.get(random.nextInt(texts.size()));
        int first = random.nextInt(words.size() - 1);
        // The most common word has the longest posting list.
        var query = hot ? "the" : String.join(" ", words.subList(first, first + 2));
        http.get("/search?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        http.close();
    }
}
