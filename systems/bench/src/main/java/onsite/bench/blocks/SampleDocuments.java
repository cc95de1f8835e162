package onsite.bench.blocks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import onsite.systems.blocks.search.Tokenizer;
import onsite.systems.searchengine.JavadocCorpus;

/// Real documents, already split into words.
final class SampleDocuments {
    private SampleDocuments() {}

    static List<List<String>> read(int count) {
        try {
            return JavadocCorpus.read(count).stream()
                    .map(each -> Tokenizer.of(each.title() + "\n" + each.text()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
