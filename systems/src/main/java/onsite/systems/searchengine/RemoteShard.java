package onsite.systems.searchengine;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import onsite.systems.blocks.http.PooledHttpClient;
import onsite.systems.blocks.search.Statistics;
import onsite.systems.blocks.trie.Trie;

/// A client for another server's shard. Each method is one HTTP request.
///
/// All methods throw an [UncheckedIOException] if it doesn't respond.
final class RemoteShard implements Shard {
    private final PooledHttpClient http;
    private final ObjectMapper json = new ObjectMapper();

    RemoteShard(int port) {
        http = new PooledHttpClient(port);
    }

    @Override
    public void put(Document document) {
        ask("put", document, new TypeReference<List<String>>() {});
    }

    @Override
    public Statistics statistics(List<String> words) {
        return ask("statistics", words, new TypeReference<>() {});
    }

    @Override
    public Results search(Question question) {
        return ask("search", question, new TypeReference<>() {});
    }

    @Override
    public List<Trie.Completion> complete(String prefix) {
        return ask("complete", List.of(prefix), new TypeReference<>() {});
    }

    private <T> T ask(String method, Object question, TypeReference<T> type) {
        try {
            byte[] body = json.writeValueAsBytes(question);
            return json.readValue(http.send("POST", "/shard/" + method, body), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
