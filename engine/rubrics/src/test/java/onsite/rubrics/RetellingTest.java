package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RetellingTest {
    private static final String OPENING =
            "Last year at a marketplace, 0.3% of our payouts were duplicated, about $40,000 a month. ";
    private static final String WORK = """
            I joined our ledger with the bank files and found every duplicate followed a database failover. \
            I chose keys derived from the payout id, and duplicates fell to zero.""";
    private static final String FIRST = OPENING + "I owned the payout service. " + WORK;
    private static final String AGAIN = OPENING + "I told the CFO the same day that our launch would slip. " + WORK;
    private static final String OTHER = OPENING + """
            Our staff engineer wanted to claw the duplicates back from the bank at once. I showed her that \
            sellers would miss their rent, and we spread it over three payouts.""";

    @Test
    void oneChangedSentenceIsTheSameStory() {
        assertThat(Retelling.repeats(AGAIN, List.of(FIRST))).isTrue();
    }

    @Test
    void anotherStoryAboutTheSameProjectIsNew() {
        assertThat(Retelling.repeats(OTHER, List.of(FIRST))).isFalse();
        assertThat(Retelling.repeats(OPENING, List.of(FIRST))).isFalse();
    }
}
