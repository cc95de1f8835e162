package onsite.systems.searchengine;

import java.util.List;
import onsite.systems.blocks.search.Query;
import onsite.systems.blocks.search.Statistics;
import onsite.systems.blocks.trie.Trie;

/// A partition of the documents. Each server stores one, and queries the others remotely.
interface Shard extends AutoCloseable {
    /// @param collection all shards' combined statistics for the words of the query
    record Question(Query query, Statistics collection, int limit) {}

    record Hit(String id, String title, double score, String snippet) {}

    /// @param total how many documents match, of which `hits` are the best
    record Results(int total, List<Hit> hits) {}

    /// Adds a document, or replaces the one with the same id. It's in the log once this returns.
    void put(Document document);

    Statistics statistics(List<String> words);

    Results search(Question question);

    List<Trie.Completion> complete(String prefix);

    @Override
    void close();
}
