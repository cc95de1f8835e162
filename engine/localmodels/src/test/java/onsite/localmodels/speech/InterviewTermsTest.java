package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterviewTermsTest {
    private static void staysAsHeard(String plain, String prompted) {
        assertThat(new InterviewTerms(OwnNames.NONE).respell(plain, prompted)).isEqualTo(plain);
    }

    private static void isRespelled(String plain, String prompted) {
        assertThat(new InterviewTerms(OwnNames.NONE).respell(plain, prompted)).isEqualTo(prompted);
    }

    @Test
    void aTermReplacesWordsThatSoundLikeIt() {
        isRespelled("I'd use a deck and memorization.", "I'd use a deque and memoization.");
        isRespelled(
                "It takes over Van Log End time and over one space.", "It takes O of n log n time and O of 1 space.");
        isRespelled("Each lookup is a rough log n.", "Each lookup is O of log n.");
    }

    @Test
    void aTermThatNobodySaidIsLeftOut() {
        staysAsHeard("I'd retry it.", "Idempotency retry it.");
        staysAsHeard("That's O of m.", "That's O of n.");
        staysAsHeard("That's O of n.", "That's O of n log n.");
        staysAsHeard("We keep a tree.", "We heap a trie.");
        staysAsHeard("Use a map.", "Use a hash map, heap, queue.");
    }

    @Test
    void complexitiesGetOneSpelling() {
        assertThat(SpokenComplexity.normalize("It's oh of and log in, not O of N-squared."))
                .isEqualTo("It's O of n log n, not O of n squared.");
        assertThat(SpokenComplexity.normalize("That takes over in time and all of end space."))
                .isEqualTo("That takes O of n time and O of n space.");
    }

    @Test
    void ordinaryWordsAreNotAComplexity() {
        String words =
                "Oh, of course. Sign up and log in. Loop over n items, a list of n, or of one. It was over in time.";
        assertThat(SpokenComplexity.normalize(words)).isEqualTo(words);
    }

    @Test
    void theCandidatesOwnNamesAreTermsToo() {
        var terms = new InterviewTerms(new OwnNames(List.of("ClickHouse", "Deduplicated events", "日本")));

        assertThat(terms.prompt()).contains("ClickHouse").doesNotContain("日本");
        assertThat(terms.respell("It goes to click hows.", "It goes to ClickHouse."))
                .isEqualTo("It goes to ClickHouse.");
        staysAsHeard("It goes to click hows.", "It goes to ClickHouse.");
        assertThat(terms.respell("Retries are duplicated.", "Retries are deduplicated."))
                .isEqualTo("Retries are duplicated.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            In this interview we talk about Redis, load balancer. Okay, go ahead. | true
            we talk about Redis                                                   | true
            Okay, go ahead. Okay, go ahead.                                       | true
            Load balancer.                                                        | false
            Okay.                                                                 | false
            Okay, go ahead. I'd put Redis in front.                               | false
            """)
    void aTranscriptMayOnlyRepeatThePrompt(String transcript, boolean repeats) {
        assertThat(InterviewTerms.onlyRepeatsPrompt(transcript, List.of("Redis", "load balancer")))
                .isEqualTo(repeats);
    }
}
