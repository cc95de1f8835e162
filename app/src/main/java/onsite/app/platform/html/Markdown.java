package onsite.app.platform.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.owasp.html.HtmlPolicyBuilder;
import org.owasp.html.PolicyFactory;

/// Renders Markdown to sanitized HTML: no scripts, styles or images. Thread-safe.
public final class Markdown {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer RENDERER =
            HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true).build();
    private static final PolicyFactory SAFE = new HtmlPolicyBuilder()
            .allowElements("p", "br", "hr", "pre", "blockquote", "ul", "ol", "li")
            .allowElements("a", "em", "strong", "code", "sub", "sup")
            .allowElements("h1", "h2", "h3", "h4", "h5", "h6")
            .allowElements("table", "thead", "tbody", "tr", "th", "td")
            .allowAttributes("href")
            .onElements("a")
            .allowAttributes("start")
            .onElements("ol")
            .allowAttributes("class")
            .matching(Pattern.compile("language-[a-z0-9]+"))
            .onElements("code")
            .allowUrlProtocols("http", "https", "mailto")
            .requireRelNofollowOnLinks()
            .toFactory();

    private Markdown() {}

    public static Node parse(String markdown) {
        return PARSER.parse(markdown);
    }

    public static Html render(String markdown) {
        return render(parse(markdown));
    }

    public static Html render(Node node) {
        return sanitized(RENDERER.render(node));
    }

    /// Splits a text into prose and the fenced code blocks that have a layout of their own.
    ///
    /// @param special gets a code block and the blocks so far; empty leaves it in the prose
    public static <B> List<B> split(
            String markdown, Function<Html, B> prose, BiFunction<FencedCodeBlock, List<B>, Optional<B>> special) {
        List<B> blocks = new ArrayList<>();
        var html = new StringBuilder();
        for (Node node = PARSER.parse(markdown).getFirstChild(); node != null; node = node.getNext()) {
            Optional<B> block = node instanceof FencedCodeBlock code ? special.apply(code, blocks) : Optional.empty();
            html.append(block.isEmpty() ? RENDERER.render(node) : "");
            if (!html.isEmpty() && (block.isPresent() || node.getNext() == null)) {
                blocks.add(prose.apply(sanitized(html.toString())));
                html.setLength(0);
            }
            block.ifPresent(blocks::add);
        }
        return blocks;
    }

    /// @param extras what's allowed beyond plain Markdown
    public static Html sanitized(String html, PolicyFactory extras) {
        return focusable(SAFE.and(extras).sanitize(html));
    }

    private static Html sanitized(String html) {
        return focusable(SAFE.sanitize(html));
    }

    private static Html focusable(String html) {
        // Wide code blocks scroll, so they must be focusable by keyboard.
        return new Html(html.replace("<pre>", "<pre tabindex=\"0\">"));
    }
}
