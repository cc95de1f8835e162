package onsite.systemdesign.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.systemdesign.Candidate;
import onsite.systemdesign.session.DesignPhase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstimateFollowUpTest {
    private static final String STORAGE =
            "For storage, 120M posts a day at 1 KB is 120 GB a day, about 220 TB over five years, 660 TB with three copies.";
    private static final String LOAD = "18B requests a day over 86,400 is 208k/s, times 3 is 625k requests a second.";

    private final Candidate candidate =
            new Candidate("news-feed", "people=600000000 feeds=30").goes(DesignPhase.ESTIMATE);

    @Test
    void aLateChoiceKeepsTheEarlierCalculation() {
        assertThat(candidate.dictates(STORAGE)).isEqualTo("Do you mean 220 TB or 660 TB?");
        assertThat(candidate.dictates(LOAD)).endsWith("I still need “Storage for 5 years.”");
        assertThat(candidate.dictates("220 TB before replication.")).startsWith("I have 220 TB for “Storage");
        assertThat(candidate.now().sheet().estimates().get("storage")).contains("120 GB");
        assertThat(candidate.now().sheet().groundwork().isDone()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "220 TB before replication., 220",
        "220, 220",
        "220 TB over five years, 220",
        "Without replication., 220",
        "The first one., 220",
        "The second one., 660",
        "660 TB with three copies, 660"
    })
    void aShortReplyPicksOneResult(String reply, String terabytes) {
        assertThat(candidate.dictates(STORAGE)).startsWith("Do you mean");
        assertThat(candidate.dictates(reply)).startsWith("I have " + terabytes + " TB for “Storage");
        assertThat(candidate.now().sheet().estimates().get("storage")).contains("120 GB");
    }

    @ParameterizedTest
    @CsvSource({"About 200 TB., 200 TB for “Storage", "The cache is about 960 GB., 960 GB for “Cache"})
    void aNumberAnswersTheQuestionUnlessItNamesAnotherEstimate(String reply, String filed) {
        assertThat(candidate.dictates(LOAD)).endsWith("I still need “Storage for 5 years.”");
        assertThat(candidate.dictates(reply)).startsWith("I have " + filed);
    }
}
