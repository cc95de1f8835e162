package onsite.app.study.anki;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import onsite.app.study.anki.MarkdownLine.Style;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/// Converts a card's HTML to the Markdown of [onsite.app.platform.cards.CardMarkup].
final class HtmlToMarkdown {
    private static final Set<String> LINES = Set.of(
            "div",
            "center",
            "section",
            "article",
            "header",
            "footer",
            "main",
            "aside",
            "nav",
            "figure",
            "figcaption",
            "details",
            "summary",
            "dl",
            "dt",
            "dd",
            "li",
            "tr",
            "td",
            "th",
            "caption",
            "fieldset",
            "legend",
            "address",
            "option");

    /// Stands for `<br>` in a run of text, which a formula can span.
    private static final String BREAK = "\u2028";

    /// As Pygments, Rouge, highlight.js and GitHub mark them.
    private static final String LINE_NUMBERS =
            "td:has(> .linenodiv), td.linenos, span.linenos, pre .lineno, td.rouge-gutter, td.hljs-ln-numbers, td.blob-num";

    /// Deeper lists and quotes aren't indented further.
    private static final int DEPTH_MAX = 12;

    private final List<String> blocks = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final int depth;
    private MarkdownLine line = new MarkdownLine();

    private HtmlToMarkdown(int depth) {
        this.depth = depth;
    }

    static String of(Element card) {
        card.select(LINE_NUMBERS).remove();
        return new HtmlToMarkdown(0).inner(card, Style.PLAIN);
    }

    private String inner(Element parent, Style style) {
        var inner = new HtmlToMarkdown(depth + 1);
        inner.children(parent, style);
        inner.endParagraph();
        return String.join("\n\n", inner.blocks);
    }

    private void children(Element parent, Style style) {
        var run = new StringBuilder();
        for (Node child : parent.childNodes()) {
            if (child instanceof TextNode text) {
                run.append(spaced(text.getWholeText(), parent));
            } else if (child.nameIs("br")) {
                run.append(BREAK);
            } else if (child instanceof Element element) {
                textWithFormulas(run.toString(), style);
                run.setLength(0);
                element(element, style);
            }
        }
        textWithFormulas(run.toString(), style);
    }

    /// Protects the white space that CSS keeps.
    private static String spaced(String text, Element parent) {
        String mode = "";
        for (Element each = parent; each != null && mode.isEmpty(); each = each.parent()) {
            mode = CardStyle.value(each, "white-space");
        }
        return switch (mode) {
            case "pre", "pre-wrap", "break-spaces" ->
                text.replace("\n", BREAK).replace("\t", "    ").replace(' ', '\u00a0');
            case "pre-line" -> text.replace("\n", BREAK);
            default -> text;
        };
    }

    private void textWithFormulas(String run, Style style) {
        Matcher formula = Formulas.MATHJAX.matcher(run);
        int end = 0;
        while (!style.code() && formula.find()) {
            text(run.substring(end, formula.start()), style);
            boolean displayed = formula.group(1) == null;
            formula(run.substring(formula.start() + 2, formula.end() - 2), displayed);
            end = formula.end();
        }
        text(run.substring(end), style);
    }

    private void formula(String source, boolean displayed) {
        String tex = source.replaceAll("(?<!\\\\)%.*\\v", " ")
                .replaceAll("[\\h\\v]+", " ")
                .strip();
        String dollars = displayed ? "$$" : "$";
        if (!tex.isEmpty()) {
            line.markdown(dollars + MarkdownLine.code(tex) + dollars);
        }
    }

    private void text(String run, Style style) {
        String[] pieces = run.split(BREAK, -1);
        for (int i = 0; i < pieces.length; i++) {
            if (i > 0 && line.isEmpty()) {
                endParagraph();
            } else if (i > 0) {
                endLine();
            }
            line.text(pieces[i], style);
        }
    }

    private void element(Element element, Style style) {
        switch (element.normalName()) {
            case "b", "strong", "mark" ->
                children(element, new Style(true, style.italic(), style.code(), style.link()));
            case "i", "em", "u" -> children(element, new Style(style.bold(), true, style.code(), style.link()));
            case "a" -> children(element, new Style(style.bold(), style.italic(), style.code(), link(element)));
            case "pre", "code", "tt", "kbd", "samp" -> code(element, style);
            case "sup", "sub" -> around(scriptStart(element), element, scriptEnd(element), style);
            case "rt" -> around("(", element, ")", style);
            case "q" -> around("“", element, "”", style);
            case "s", "del", "strike" -> around("(crossed out: ", element, ")", style);
            case "anki-mathjax" ->
                formula(element.wholeText(), element.attr("block").equals("true"));
            case "img" -> picture(element);
            case "hr" -> block("---");
            case "p" -> block(inner(element, style));
            case "h1", "h2", "h3", "h4", "h5", "h6" -> heading(element, style);
            case "blockquote" -> block(inner(element, style).replaceAll("(?m)^", depth < DEPTH_MAX ? "> " : ""));
            case "ul", "ol" -> block(depth < DEPTH_MAX ? list(element, style) : inner(element, style));
            case "table" -> table(element, style);
            default -> container(element, style);
        }
    }

    private static boolean isLine(Element element) {
        String display = CardStyle.value(element, "display");
        return display.equals("block") || (LINES.contains(element.normalName()) && !display.equals("inline"));
    }

    private void container(Element element, Style style) {
        if (isLine(element)) {
            endLine();
            children(element, style);
            endLine();
        } else {
            children(element, style);
        }
    }

    private static String link(Element element) {
        String address = element.attr("href");
        return address.matches("(https?://|mailto:)[^\\s<>`\\\\]{1,2000}")
                ? address.replace("(", "%28").replace(")", "%29")
                : "";
    }

    private void around(String before, Element element, String after, Style style) {
        line.text(element.hasText() ? before : "", style);
        children(element, style);
        line.text(element.hasText() ? after : "", style);
    }

    private static String scriptStart(Element script) {
        return (script.nameIs("sup") ? "^" : "_") + (scriptEnd(script).isEmpty() ? "" : "(");
    }

    /// A superscript or a subscript needs parentheses unless it's clear where it ends.
    private static String scriptEnd(Element script) {
        boolean runsOn =
                script.nextSibling() instanceof TextNode next && next.text().matches("\\w.*");
        return script.text().matches("\\w+") && !runsOn ? "" : ")";
    }

    private void picture(Element picture) {
        String description =
                picture.attr("alt").replaceAll("[^\\p{L}\\p{N},.]+", " ").strip();
        line.markdown("![" + (description.isEmpty() ? "Picture" : description) + "](" + picture.attr("src") + ")");
    }

    /// All have the level below the page's own "Question" and "Answer".
    private void heading(Element heading, Style style) {
        String text = inner(heading, style);
        boolean hasBlocks = text.contains("\n") || text.startsWith("#") || heading.is(":has(ul, ol, hr, blockquote)");
        block(text.isEmpty() || hasBlocks ? text : "### " + text.replaceFirst(" (#+)$", " \\\\$1"));
    }

    private void code(Element element, Style style) {
        var source = new StringBuilder();
        appendSource(element, source);
        String text = source.toString().replace('\u00a0', ' ').replace("\r", "");
        if (!element.nameIs("pre") && !text.strip().contains("\n")) {
            container(element, new Style(false, false, true, style.link()));
            return;
        }
        if (!text.isBlank()) {
            String fence = MarkdownLine.fence(text, 3);
            String type = element.select("code").attr("class");
            String language = type.matches("language-[a-z0-9]+") ? type.replace("language-", "") : "";
            block(fence + language + "\n" + text.replaceFirst("^\n+", "").stripTrailing() + "\n" + fence);
        }
        element.select("img").forEach(this::picture);
    }

    private static void appendSource(Node node, StringBuilder source) {
        if (node instanceof TextNode text) {
            source.append(text.getWholeText());
        } else if (node.nameIs("br")) {
            source.append('\n');
        } else if (node instanceof Element element) {
            boolean isScript = element.nameIs("sup") || element.nameIs("sub");
            breakAt(element, source);
            source.append(isScript ? scriptStart(element) : "");
            element.childNodes().forEach(child -> appendSource(child, source));
            source.append(isScript ? scriptEnd(element) : "");
            breakAt(element, source);
        }
    }

    private static void breakAt(Element element, StringBuilder source) {
        boolean isBlock = isLine(element) || element.nameIs("p") || element.nameIs("pre");
        if (isBlock && !source.isEmpty() && source.charAt(source.length() - 1) != '\n') {
            source.append('\n');
        }
    }

    private String list(Element list, Style style) {
        int number = list.attr("start").matches("[0-9]{1,6}") ? Integer.parseInt(list.attr("start")) : 1;
        List<String> items = new ArrayList<>();
        for (Element item : items(list)) {
            String text = inner(item, style);
            if (!text.isEmpty()) {
                String marker = list.nameIs("ol") ? number + ". " : "- ";
                items.add(marker + text.replaceAll("\n(?!\n)", "\n" + " ".repeat(marker.length())));
                number++;
            }
        }
        return String.join("\n", items);
    }

    /// Anki's editor puts a nested list after its item. This moves it inside.
    private static List<Element> items(Element list) {
        List<Element> items = new ArrayList<>(List.of(new Element("li")));
        for (Node child : list.childNodes()) {
            if (child instanceof Element item && item.nameIs("li")) {
                items.add(item);
            } else if (!(child instanceof TextNode text && text.isBlank())) {
                items.getLast().appendChild(child);
            }
        }
        return items;
    }

    private void table(Element table, Style style) {
        if (MarkdownTable.isLayout(table)) {
            block(inner(table, style));
        } else {
            table.select("caption").forEach(caption -> block(inner(caption, style)));
            block(MarkdownTable.of(table, cell -> inner(cell, style)));
        }
    }

    private void endLine() {
        if (line.isEmpty()) {
            return;
        }
        String text = line.build();
        line = new MarkdownLine();
        if (text.isBlank()) {
            endParagraph();
        } else {
            lines.add(text);
        }
    }

    private void endParagraph() {
        endLine();
        if (!lines.isEmpty()) {
            blocks.add(String.join("  \n", lines));
            lines.clear();
        }
    }

    private void block(String markdown) {
        endParagraph();
        if (!markdown.isEmpty()) {
            blocks.add(markdown);
        }
    }
}
