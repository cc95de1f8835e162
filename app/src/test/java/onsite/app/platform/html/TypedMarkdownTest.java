package onsite.app.platform.html;

import static org.assertj.core.api.Assertions.assertThat;

import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedMarkdownTest {
    private static Element render(String markdown) {
        return Jsoup.parse(TypedMarkdown.render(markdown).text()).body();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dp[i][j] = a*b*c, set in __init__",
                "2**n + 3**m",
                "(a+b)*(c+d)*2",
                "int *p = a*b",
                "def f(*args, **kwargs)",
                "self.__lt__(other) and __name__",
                "rows*cols, or n*m*k",
                "max_so_far and min_so_far",
                "a * b * c"
            })
    void codeStaysAsItWasTyped(String text) {
        assertThat(render(text).text()).isEqualTo(text);
    }

    @Test
    void emphasisStillWorks() {
        Element note = render("**Sort** first (*always*), then _scan_ __from the left__: **n*m*k**.");

        assertThat(note.select("strong").eachText()).containsExactly("Sort", "from the left", "n*m*k");
        assertThat(note.select("em").eachText()).containsExactly("always", "scan");
    }

    @Test
    void aLineBreakStays() {
        assertThat(render("first line\nsecond line").select("br")).hasSize(1);
    }
}
