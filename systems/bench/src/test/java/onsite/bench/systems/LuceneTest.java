package onsite.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.systems.searchengine.JavadocCorpus;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class LuceneTest {
    @Test
    void nineOfTheBestTenAreThoseOfLucene() throws Exception {
        Assumptions.assumeTrue(JavadocCorpus.exist(), "this JDK has no source");
        var peer = new LuceneComparison();
        try (var lucene = peer.lucene()) {
            assertThat(peer.overlap(peer.index(), lucene)).isGreaterThan(0.9);
        }
    }
}
