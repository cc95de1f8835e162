package onsite.career.negotiation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StrategyResultTest {
    private static final List<StrategyResult> ALL = StrategyResult.ALL;

    private static long average(NegotiationStrategy strategy) {
        return ALL.stream()
                .filter(row -> row.strategy() == strategy)
                .findFirst()
                .orElseThrow()
                .average()
                .cents();
    }

    @Test
    void askingBeatsSigningAtOnce() {
        assertThat(average(NegotiationStrategy.ACCEPT)).isZero();
        assertThat(average(NegotiationStrategy.ASK)).isPositive();
    }

    @Test
    void reasonsBeatAskingWithoutOne() {
        assertThat(average(NegotiationStrategy.DATA)).isGreaterThan(average(NegotiationStrategy.ASK));
        assertThat(average(NegotiationStrategy.RIVAL)).isGreaterThan(average(NegotiationStrategy.DATA));
    }

    @Test
    void askingForEverythingBeatsAskingForOnePart() {
        assertThat(average(NegotiationStrategy.TRADE)).isGreaterThan(average(NegotiationStrategy.DATA));
        assertThat(average(NegotiationStrategy.BEST)).isGreaterThan(average(NegotiationStrategy.TRADE));
    }

    @Test
    void onlyBluffingLosesOffersAndItGainsLessThanTheTruth() {
        assertThat(ALL)
                .allSatisfy(row -> assertThat(row.lost() > 0).isEqualTo(row.strategy() == NegotiationStrategy.BLUFF));
        assertThat(average(NegotiationStrategy.BLUFF)).isLessThan(average(NegotiationStrategy.DATA));
    }

    @Test
    void theDocumentIsCurrent() throws IOException {
        String text = document();
        Path written = Files.createDirectories(Path.of("target")).resolve("negotiation.md");
        Files.writeString(written, text);

        assertThat(Files.readString(Path.of("../../bench/results/negotiation.md")))
                .as("run: cp engine/career/%s bench/results/", written)
                .isEqualTo(text);
    }

    private static String document() {
        String rows = ALL.stream()
                .map(row -> "| %s | %s | %d | %d |"
                        .formatted(row.strategy().words(), row.averageWords(), row.nothing(), row.lost()))
                .collect(Collectors.joining("\n"));
        String assumptions =
                StrategyResult.ASSUMPTIONS.stream().map(each -> "- " + each).collect(Collectors.joining("\n"));
        return """
        # What works in a practice negotiation

        We tried each strategy 1,000 times on the simulated recruiters. A test writes this page and checks that it's current.

        | strategy | average gain over four years | times with no gain | times the offer was lost |
        |---|--:|--:|--:|
        %s

        What these numbers assume:

        %s

        What else you can say:

        - **A range.** Type `195K-210K` instead of an amount. If the recruiter can pay the low end, you get up to the middle.
        - **"This is below what I make now."** You can say this if you entered higher pay. It helps as much as market data, but the two don't add up.
        - **Perks:** remote work, relocation, vacation, or a learning budget. Each recruiter grants some, and every no uses up patience. They don't count as a gain.
        - **Walking away** ends the call. The debrief tells you whether the company could have beaten your other offer or your current pay.
        """.formatted(rows, assumptions);
    }
}
