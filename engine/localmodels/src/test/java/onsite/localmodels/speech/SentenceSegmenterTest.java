package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SentenceSegmenterTest {
    private static Utterance said(long from, long to, String text) {
        return new Utterance(new TimeRange(from, to), text);
    }

    @Test
    void aSentenceAfterAPauseBeginsWhenTheVoiceDoes() {
        var voice = List.of(new TimeRange(0, 2_200), new TimeRange(5_000, 7_000));
        assertThat(SentenceSegmenter.of(List.of(said(0, 7_000, "I sort them. Then I scan them.")), voice))
                .extracting(each -> each.time().from())
                .containsExactly(0L, 5_000L);
    }

    @Test
    void phrasesThatEndInMidSentenceAreJoined() {
        var phrases = List.of(said(0, 2_000, "I would use a hash"), said(2_000, 4_000, "map for that."));
        assertThat(SentenceSegmenter.of(phrases, List.of(new TimeRange(0, 4_000))))
                .containsExactly(said(0, 4_000, "I would use a hash map for that."));
    }

    @Test
    void whatWhisperAddsIsLeftOut() {
        var phrases = List.of(
                said(0, 1_000, "[typing]"),
                said(1_000, 2_000, "Thank you."),
                said(2_000, 9_000, "So " + "I look at the ".repeat(9) + "end."),
                said(20_000, 22_000, "Nobody spoke here."));
        assertThat(SentenceSegmenter.of(phrases, List.of(new TimeRange(0, 9_000))))
                .extracting(Utterance::text)
                .containsExactly("So I look at the end.");
    }
}
