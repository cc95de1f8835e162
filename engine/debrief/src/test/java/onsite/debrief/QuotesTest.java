package onsite.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotesTest {
    private static final List<String> SAID =
            List.of("I can't say. We didn’t ship the e-mail for 1,000 users in Zürich.", "Then I left.");

    private static List<String> numbered(int count) {
        return IntStream.range(0, count).mapToObj(i -> "w" + i + "x").toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WE DIDN'T SHIP",
                "“ship  the\ne-mail”",
                "we didnt ship",
                "the email",
                "for 1000 users",
                "in Zu\u0308rich",
                "say we",
                "I left…"
            })
    void caseSpacingAndPunctuationAreIgnored(String quote) {
        assertThat(Quotes.isQuote(quote, SAID)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "…",
                "We ship",
                "We didn’t … for 1,000 users",
                "Zürich. Then I",
                "hen I left",
                "Then I lef",
                "for 100",
                "in Zurich",
                "I can",
                "left I"
            })
    void nothingElseIs(String quote) {
        assertThat(Quotes.isQuote(quote, SAID)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ship", "can't", "sh ip"})
    void oneWordIsNoQuote(String quote) {
        assertThat(Quotes.isQuote(quote, SAID)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"word", "didn't", "read-only", "/links/{code}", "this →"})
    void fiftyWordsAreTheLimitAsAReaderCountsThem(String word) {
        List<String> said = List.of((word + " ").repeat(60));

        assertThat(Quotes.isQuote((word + " ").repeat(50), said)).isTrue();
        assertThat(Quotes.isQuote((word + " ").repeat(51), said)).isFalse();
    }

    @Test
    void anyRunOfWordsIsFoundAndNoneWithAWordLeftOut() {
        List<String> gaps = List.of(" ", ", ", ". ", "\n", " — ", "  (", "?! ");
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            Function<List<String>, String> written = words -> words.stream()
                    .map(word -> (random.nextBoolean() ? word.toUpperCase(Locale.ROOT) : word)
                            + gaps.get(random.nextInt(gaps.size())))
                    .collect(Collectors.joining());
            List<String> words = numbered(80);
            String message = written.apply(words);
            int from = random.nextInt(30);
            List<String> run = new ArrayList<>(words.subList(from, from + random.nextInt(3, 51)));
            String quote = written.apply(run);

            assertThat(Quotes.isQuote(quote, List.of("Other words.", message)))
                    .as("seed %d", seed)
                    .isTrue();
            Quotes.Passage found = Quotes.find(quote, List.of(message)).orElseThrow();
            assertThat(found.quote()).startsWithIgnoringCase(run.getFirst()).endsWithIgnoringCase(run.getLast());
            assertThat(message).contains(found.quote());
            run.remove(random.nextInt(1, run.size() - 1));
            assertThat(Quotes.isQuote(written.apply(run), List.of(message)))
                    .as("seed %d", seed)
                    .isFalse();
        }
    }

    @Test
    void aPassageShowsTheWholeSentenceAsItWasWritten() {
        assertThat(Quotes.find(
                        "i wrote THE tests",
                        List.of("It was May. It's not true that I wrote the tests, sadly. Bob did.")))
                .contains(new Quotes.Passage("It's not true that ", "I wrote the tests", ", sadly."));
    }

    @Test
    void aPassageOfAnEndlessSentenceStillShowsTheWordsAroundIt() {
        String filler = "and so on ".repeat(100);
        Quotes.Passage found = Quotes.find(
                        "wrote the tests", List.of(filler + "i never wrote the tests bob did " + filler))
                .orElseThrow();

        assertThat(found.before()).matches("… (and|so|on) .* i never ").hasSizeLessThan(210);
        assertThat(found.after()).matches(" bob did .* (and|so|on) …").hasSizeLessThan(210);
    }

    @Test
    void aFriendPicksFromSentencesThatHaveWords() {
        assertThat(Quotes.sentences(List.of("It took 1.5 days. Why?\n---\nNo idea", "Why?")))
                .containsExactly("It took 1.5 days.", "Why?", "No idea");
    }
}
