package onsite.systemdesign.session;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.systemdesign.Candidate;
import onsite.systemdesign.grading.DesignMeasurement;
import org.junit.jupiter.api.Test;

/// Which deep dives are asked, and how.
class DesignDiscussionTest {
    private static final String CACHED = """
            components:
              web: {kind: service, machines: 2, calls: [cache]}
              cache: {kind: cache, machines: 2, misses: [db]}
              db: {kind: database, machines: 2}
            """;

    private final Candidate candidate = new Candidate("url-shortener", "links=200000 budget=5500");

    private Candidate draws() {
        return candidate.prepares().draws(CACHED);
    }

    @Test
    void explainingBeforeTheRunDoesntSkipIt() {
        draws().goes(DesignPhase.DEEP_DIVE).says("Clicks reach the database.").goes(DesignPhase.DESIGN);
        assertThat(candidate.goes(DesignPhase.DEEP_DIVE).heard()).startsWith("The cache dies.");
    }

    @Test
    void withoutACacheTheStrongAnswerIsAboutTheLostMachine() {
        candidate
                .prepares()
                .draws(
                        "components: {web: {kind: service, machines: 2, calls: [db]}, db: {kind: database, machines: 2}}");
        candidate.goes(DesignPhase.DEEP_DIVE);
        assertThat(DesignMeasurement.of(candidate.now()).task())
                .contains("DB has to handle every request with one fewer machine");
    }
}
