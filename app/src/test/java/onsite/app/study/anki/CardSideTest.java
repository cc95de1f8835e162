package onsite.app.study.anki;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.platform.cards.CardMarkup;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CardSideTest {
    private static CardSide front(String html, String css) {
        return CardSide.of(html, true, new CardStyle(css), new AnkiMedia());
    }

    static String markdown(String html) {
        return front(html, "").markdown();
    }

    private static Element shown(String html) {
        return Jsoup.parseBodyFragment(CardMarkup.forPage(markdown(html)).text())
                .body();
    }

    static String randomText(Random random, List<String> parts) {
        return random.ints(random.nextInt(20), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }

    @Test
    void indentationSurvivesBeforeATagAndUnderAStyle() {
        assertThat(shown("<p><b>for</b> x in xs:</p><p><span>&nbsp; &nbsp; </span><b>if</b> x:</p>")
                        .wholeText())
                .contains("\u00a0\u00a0\u00a0\u00a0if x:");
        assertThat(front("if a:\n  b()", ".card { white-space: pre-wrap }").markdown())
                .isEqualTo("if a:  \n\u00a0\u00a0b()");
    }

    @Test
    void aNestedListStaysUnderItsHeading() {
        Element card = shown("<h3>Safe</h3><ul><li>through</li><ul><li>slower</li></ul></ul>");
        assertThat(card.select("h3 + ul > li").eachText()).containsExactly("through slower");
        assertThat(card.select("li li").eachText()).containsExactly("slower");
    }

    @Test
    void cellsStayInTheirColumns() {
        Element card =
                shown("<table><tr><th><th>get<th>insert<tr><td rowspan=2>array<td>a|b<td>n<br>m<tr><td>1<td>2</table>");
        assertThat(card.select("tr > :eq(1)").eachText()).containsExactly("get", "a|b", "1");
        assertThat(card.select("td br")).hasSize(1);
    }

    @Test
    void formulasAreMarkedAndGoBackToAnki() {
        String html = "\\(\\Theta(n_1 * n_2)\\), \\[a &lt;<br>b\\] [$]c[/$] <code>\\(d\\)</code> $5 or $6";
        assertThat(shown(html).select("[data-formula]").eachText()).containsExactly("\\Theta(n_1 * n_2)", "a < b", "c");
        assertThat(CardMarkup.forAnki(markdown(html))).contains("\\(\\Theta(n_1 * n_2)\\), \\[a &lt; b\\]");
        assertThat(markdown(new Cloze("\\(a + {{c1::b}}\\)").side(1, false))).isEqualTo("$`a + b`$");
    }

    @Test
    void aQuestionKeepsItsSecrets() {
        CardSide side = front(
                "Why?<i class=a>1</i><i style='display: none'>2</i><details>3</details>",
                "@media print { .card { color: red } } .a { display: none }");
        assertThat(side).isEqualTo(new CardSide("Why?", Set.of(CardLoss.HINT)));
    }

    @Test
    void markupRunsAndLoadsNothing() {
        String html = "<script>a()</script><img src=http://localhost/a.png onerror=a()>"
                + "<iframe src=/today></iframe><a href='javascript:a()'>b</a>";
        assertThat(shown(html).select("p *")).isEmpty();
        assertThat(front(html, "").losses())
                .containsExactlyInAnyOrder(CardLoss.SCRIPT, CardLoss.WEB_PICTURE, CardLoss.EMBEDDED);
        assertThat(CardMarkup.forPage("a " + html + " ![a](/export) ![b](//localhost/a.png)")
                        .text())
                .doesNotContain("<img", "<script", "<iframe", "<a");
    }

    @Test
    @Tag("slow")
    void deepNestingAndLongRunsAreRead() {
        for (String part :
                List.of("<div>", "<ul><li>", "<blockquote>", "<table><tr><td>", "<b>", "<hr>", "\\(", "[$]")) {
            assertThat(shown(part.repeat(3000) + "end").text()).as(part).contains("end");
        }
    }

    @Test
    @Tag("slow")
    void anyHtmlShowsTheCharactersThatABrowserShows() {
        String tags = "<b> </b> <i> </i> <code> </code> <pre> </pre> <div> </div> <p> <br>"
                + " <ul> <ol> <li> </ul> <h2> </h2> <blockquote> <hr> <table><tr><td>x<td> </table> </a>";
        String text = "a b 1. 2) * _ ` ``` ~~~ # - + = | ! [x] ] (y) : \\z &lt; &gt; &amp; amp; &nbsp; é";
        List<String> parts = new ArrayList<>(List.of((tags + " " + text).split(" ", -1)));
        parts.addAll(List.of(" ", " ", "\n", "<a href=http://localhost/>"));
        List<String> misread = new ArrayList<>();
        for (int seed = 0; seed < 5000; seed++) {
            String html = randomText(new Random(seed), parts);
            if (Jsoup.parse(html).is(":has(td ul, td ol)")) {
                continue; // in a cell, bullets and numbers become text
            }
            String expected = Jsoup.parseBodyFragment(html).text().replaceAll("[\\h\\v]", "");
            if (!shown(html).text().replaceAll("[\\h\\v]", "").equals(expected)) {
                misread.add(html + " → " + markdown(html));
            }
        }
        assertThat(misread).isEmpty();
    }
}
