package onsite.app.study.anki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CardTemplateTest {
    private static final Map<String, String> FIELDS =
            Map.of("A", "<b>a</b>", "Blank", " <br>", "C", "{{c1::x {{c2::y::hint}}}}", "R", "木[き]");

    private static String question(String template) throws CardTemplate.Fault {
        return new CardTemplate("", template, "").question(FIELDS, 2);
    }

    @Test
    void filtersApply() throws Exception {
        assertThat(question("{{ text:A }} {{edit:cloze:C}} {{cloze-only:C}} {{kana:R}}{{type:A}}<!-- {{Old}} -->"))
                .isEqualTo("a x [hint] hint き");
    }

    @Test
    void aBrokenTemplateNamesItsFault() {
        assertThatThrownBy(() -> question("{{Old}}")).hasMessageContaining("Old");
        assertThatThrownBy(() -> question("{{#A}}")).hasMessageContaining("never closes");
        assertThatThrownBy(() -> question("{{/A}}")).hasMessageContaining("isn't open");
    }

    @Test
    void textShowsOnlyIfEveryConditionAroundItHolds() throws Exception {
        List<String> conditions = List.of("#A", "^Blank", "#c2", "^A", "#Blank", "#c1");
        for (int seed = 0; seed < 500; seed++) {
            String template = "x";
            String expected = "x";
            for (int pick : new Random(seed).ints(5, 0, conditions.size()).toArray()) {
                String condition = conditions.get(pick);
                template = "(a{{%s}}%s{{/%s}}b)".formatted(condition, template, condition.substring(1));
                expected = "(a" + (pick < 3 ? expected : "") + "b)";
            }
            assertThat(question(template)).as(template).isEqualTo(expected);
        }
    }

    @Test
    void aClozeHidesExactlyItsOwnWords() {
        List<String> parts =
                List.of("{{c1::secret}}", "{{c2,1::secret::hint}}", "{{c2::open {{c1::secret}}}}", "open", "}", "::");
        for (int seed = 0; seed < 500; seed++) {
            String html = "{{c1::secret}}" + CardSideTest.randomText(new Random(seed), parts);
            var cloze = new Cloze(html);
            assertThat(cloze.side(1, true)).as(html).doesNotContain("secret", "{{");
            assertThat(cloze.side(1, true).split("open", -1)).as(html).hasSameSizeAs(html.split("open", -1));
            assertThat(cloze.side(1, false).split("secret", -1)).as(html).hasSameSizeAs(html.split("secret", -1));
        }
    }

    @Test
    void anyBytesAreAMessageOrDamaged() {
        var random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            var message = new byte[random.nextInt(20)];
            random.nextBytes(message);
            try {
                assertThat(Protobuf.text(message, 1)).hasSizeLessThanOrEqualTo(message.length);
            } catch (EOFException e) {
                assertThat(e).hasMessageContaining("cut off");
            }
        }
    }
}
