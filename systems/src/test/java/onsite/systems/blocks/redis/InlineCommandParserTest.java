package onsite.systems.blocks.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InlineCommandParserTest {
    private static final String CHARACTERS = "ax4n \t\n\"'\\\0\u00ff";

    private final Random random = new Random(1);

    private String text() {
        return random.ints(random.nextInt(8), 0, CHARACTERS.length())
                .mapToObj(i -> CHARACTERS.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private String quoted(String word) {
        return word.chars()
                .mapToObj(each -> random.nextBoolean()
                        ? "\\x%02x".formatted(each)
                        : (each == '"' || each == '\\' ? "\\" : "") + (char) each)
                .collect(Collectors.joining("", "\"", "\""));
    }

    @Test
    void anyWordsSurviveQuotingAndAnUnfinishedQuoteIsRefused() {
        for (int i = 0; i < 2_000; i++) {
            List<String> words =
                    Stream.generate(this::text).limit(1 + random.nextInt(3)).toList();
            String line = words.stream().map(this::quoted).collect(Collectors.joining("  "));
            assertThat(InlineCommandParser.words(line)).as(line).contains(words);
            assertThat(InlineCommandParser.words(line.substring(0, line.length() - 1)))
                    .as(line)
                    .isEmpty();
            assertThat(InlineCommandParser.words(line + "a")).as(line).isEmpty();
            assertThat(InlineCommandParser.words(text() + text())).isNotNull(); // and nothing throws
        }
    }
}
