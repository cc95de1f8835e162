package onsite.localmodels.speech;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InterviewTermsTest {
    private static void staysAsHeard(String plain, String prompted) {
        assertThat(InterviewTerms.respell(plain, prompted)).isEqualTo(plain);
    }

    private static void isRespelled(String plain, String prompted) {
        assertThat(InterviewTerms.respell(plain, prompted)).isEqualTo(prompted);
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
}
