package onsite.bench.systems;

import java.nio.file.Path;

/// Measures our cache and our index next to Redis and Lucene, and writes the tables to
/// `bench/results/systems.md`.
public final class RedisAndLuceneBench {
    private RedisAndLuceneBench() {}

    /// @param words the repository's root. With any further argument, it only prints the tables.
    public static void main(String[] words) throws Exception {
        String machine = ResultsDocument.machine();
        String report = String.join(
                "\n\n", RedisComparison.compare(), LuceneComparison.compare(), HashRingBalanceBench.compare(), machine);
        System.out.println(report);
        if (words.length == 1) {
            ResultsDocument.write(Path.of(words[0], "bench/results/systems.md"), "bench/peers", report);
        }
    }
}
