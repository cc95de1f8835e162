package onsite.app.platform.cards;

import java.util.List;
import java.util.regex.Pattern;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.store.erasure.CardLinks;
import onsite.app.platform.text.TextLayout;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Node;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.owasp.html.HtmlPolicyBuilder;
import org.owasp.html.PolicyFactory;

/// Renders the Markdown of cards. It also has stored pictures, `<br>` in table cells, and formulas: TeX in a code span
/// between dollar signs, or between double ones for a line of its own.
public final class CardMarkup {
    public static final String PICTURES_PATH = "/cards/pictures/";

    /// A stored picture in Markdown. The group is its name.
    public static final Pattern PICTURE = Pattern.compile("!\\[[^\\]\\[]*\\]\\((" + CardLinks.PICTURE + ")\\)");

    private static final Pattern FORMULA = Pattern.compile("(\\$\\$?)<code>([^<]*)</code>\\1");
    private static final Pattern EMPTY_HEADER = Pattern.compile("<thead>\n<tr>\n(?:<th></th>\n)++</tr>\n</thead>\n");
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(List.of(TablesExtension.create()))
            .escapeHtml(true)
            .sanitizeUrls(true)
            .build();
    private static final PolicyFactory EXTRAS = new HtmlPolicyBuilder()
            .allowElements((tag, attributes) -> attributes.contains("src") ? tag : null, "img")
            .allowAttributes("src")
            .matching((_, _, name) -> CardLinks.PICTURE.matcher(name).matches() ? PICTURES_PATH + name : null)
            .onElements("img")
            .allowAttributes("alt")
            .onElements("img")
            .allowElements("span")
            .allowAttributes("data-formula")
            .onElements("span")
            .toFactory();

    /// Enough of a text for one line about it.
    private static final int START_CHARACTERS = 2000;

    private CardMarkup() {}

    /// Sanitized HTML, which loads nothing but stored pictures. `formulas.js` typesets its formulas.
    public static Html forPage(String markdown) {
        return Markdown.sanitized(
                html(markdown, "<span data-formula=\"inline\">$2</span>", "<span data-formula=\"block\">$2</span>"),
                EXTRAS);
    }

    public static String forAnki(String markdown) {
        return html(markdown, "\\\\($2\\\\)", "\\\\[$2\\\\]");
    }

    /// The start of a text as one line, without markup.
    public static String line(String markdown, int charactersMax) {
        String start = markdown.substring(0, Math.min(markdown.length(), START_CHARACTERS));
        return TextLayout.cut(text(start), charactersMax);
    }

    /// A whole text as one line, without markup.
    public static String text(String markdown) {
        Element body = Jsoup.parseBodyFragment(html(markdown, "$2", "$2")).body();
        body.select("img").after(" (picture) ");
        return body.text().replaceAll("[\\h\\v\\p{Cc}]+", " ");
    }

    /// @param inline the replacement for a formula within a line
    /// @param block the replacement for a displayed formula
    private static String html(String markdown, String inline, String block) {
        Node document = Markdown.parse(markdown);
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(HtmlInline tag) {
                if ("<br>".equals(tag.getLiteral()) && tag.getParent() instanceof TableCell) {
                    tag.insertBefore(new HardLineBreak());
                    tag.unlink();
                }
            }
        });
        String html = EMPTY_HEADER.matcher(RENDERER.render(document)).replaceAll("");
        return FORMULA.matcher(html).replaceAll(formula -> formula.group(1).equals("$") ? inline : block);
    }
}
