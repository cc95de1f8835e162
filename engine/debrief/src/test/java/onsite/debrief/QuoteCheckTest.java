package onsite.debrief;

import static onsite.debrief.Rounds.ROUND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuoteCheckTest {

    private static String check(String markdown) {
        return new QuoteCheck(ROUND.timeline()).apply(markdown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"two loops\" [2]",
                "“two loops” [2]",
                "'two loops' [2]",
                "‘two loops’ [2]",
                "\"two loops\" [line 2]",
                "\"two loops\" ([2])",
                "\"two loops\" [5]",
                "\"two loops\" [99]"
            })
    void aRealQuoteLinksToTheLineThatHasIt(String quote) {
        assertThat(check(quote)).isEqualTo("“two loops” [\\[2\\]](#line-2)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"I love purple\" [2]",
                "You said \"I love purple\".",
                "You said 'I love purple'.",
                "You also admitted 'I love purple'.",
                "It's odd that you wrote ‘I don’t love purple’ there.",
                "'I'd love purple' [2]",
                "> I love purple [2]",
                "\"I can see the bug\" [5]",
                "\"two loops … every pair\" [2]",
                "On a 13\" screen, \"I love purple\" [2]",
                "\"I love purple\" [\\[2\\]](#line-2)"
            })
    void anInventedQuoteIsRemoved(String markdown) {
        assertThat(check(markdown)).contains(QuoteCheck.REMOVED).doesNotContain("purple", "#line");
    }

    @Test
    void aQuoteInParenthesesKeepsBoth() {
        assertThat(check("(as in \"two loops\" [2])")).isEqualTo("(as in “two loops” [\\[2\\]](#line-2))");
    }

    @Test
    void aQuoteMayLeaveWordsOut() {
        assertThat(check("\"I'd try … two loops\" [2]")).endsWith("(#line-2)");
    }

    @Test
    void otherPeoplesWordsAreMarked() {
        assertThat(check("You said \"use a hash map\" [2]")).endsWith("[\\[1, the interviewer\\]](#line-1)");
        assertThat(check("\"Wrong Answer\" [4]")).endsWith("[\\[4, a result\\]](#line-4)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Return a[0] and b[1].",
                "Write `x = \"made up\" [2]` instead.",
                "```python\nprint(\"made up\" [2], [1], f[0](x))\n```",
                "~~~\nprint(\"made up\" [2])\n~~~",
                "Say \"I'd use a map\" next time.",
                "Say 'I'd use a map' next time, as the users' needs haven't changed.",
                "Line [99] doesn't exist.",
                "See [the docs](https://example.com)."
            })
    void codeAndSuggestionsStayAsTheyAre(String markdown) {
        assertThat(check(markdown)).isEqualTo(markdown);
    }

    @Test
    void aNumberByItselfLinksToItsLine() {
        assertThat(check("You got stuck at [5].")).isEqualTo("You got stuck at [\\[5\\]](#line-5).");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[I love purple](#line-2)",
                "[\\[99\\]](#line-2)",
                "[purple](<#line-2> 'title')",
                "[purple](&#35;line-2)",
                "\"[purple](#line-2)\"",
                "[purple][x]\n\n[x]: #line-2",
                "‘I love purple’ [\\[2\\]](#line-2)",
                "\"I love\npurple\" [2]"
            })
    void nothingUncheckedGetsALinkToALine(String markdown) {
        assertThat(check(markdown)).doesNotContain("](", "]:");
    }

    @Test
    void checkingTwiceChangesNothing() {
        String once = check("You said \"use a hash map\" [1], and then \"two loops\" [2]. See [5].");

        assertThat(check(once)).isEqualTo(once);
        assertThat(QuoteCheck.withoutLinks(once)).doesNotContain("#line");
    }
}
