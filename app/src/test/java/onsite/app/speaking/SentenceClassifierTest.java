package onsite.app.speaking;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentenceClassifierTest {
    @Test
    void aTechniqueOrAStepIsAnApproach() {
        assertThat("""
                        My first ideas, greedy, where I always take a largest coin that fits.
                        I'd keep a set of the numbers I've seen.
                        So first I sort the intervals by their start.
                        We can just go through the string from both ends.
                        What if I use a hash map?
                        I'll use two stacks for that.
                        I'm going to push every opening bracket on a stack.
                        """.lines()).allMatch(sentence -> SentenceClassifier.isApproach(sentence, "Coin Change"));
    }

    @Test
    void repeatingTheProblemOrAskingIsNoApproach() {
        assertThat("""
                        So I get an array of coin values and an amount, and I return the fewest coins.
                        Can I use each coin as often as I like?
                        Is the input sorted?
                        I assume we compare the strings exactly as they are.
                        I'd use a suitable data structure.
                        So we have a binary search tree.
                        I have to find the maximum in each sliding window.
                        Let me walk through the example one more time.
                        I sort of see where this is going.
                        I don't remember how dynamic programming works.
                        """.lines())
                .noneMatch(sentence -> SentenceClassifier.isApproach(sentence, "Sliding Window Maximum"));
    }

    @Test
    void aComplexityCountsHoweverItIsSpelled() {
        assertThat("""
                        That's O(n) time.
                        It takes oh of n log n.
                        The time complexity is though of amount times coins.
                        That would be n squared.
                        So it's linear.
                        And constant extra space.
                        """.lines()).allMatch(SentenceClassifier::isComplexity);
        assertThat("""
                        I'll get to the complexity later.
                        What time complexity do you expect?
                        I'm not sure if it's linear.
                        The complexity is pretty good.
                        I'll define a constant for that.
                        Two of them are the same.
                        """.lines()).noneMatch(SentenceClassifier::isComplexity);
    }
}
