package onsite.app.study.anki;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/// One side of an Anki card, reduced to what Onsite can show.
record CardSide(String markdown, Set<CardLoss> losses) {
    /// Stands in for a picture or a sound.
    static final String LEFT_OUT = "(media left out)";

    private static final Pattern SOUND =
            Pattern.compile("\\[sound:[^\\]\\[]*\\]|\\[anki:tts[^\\]\\[]*\\][^\\[]*\\[/anki:tts\\]");
    private static final Pattern RULES_AT_THE_ENDS = Pattern.compile("\\A(?:---(?:\n\n|\\z))++|(?:\n\n---)++\\z");

    static CardSide of(String html, boolean isFront, CardStyle style, AnkiMedia media) {
        Set<CardLoss> losses = EnumSet.noneOf(CardLoss.class);
        String source = Formulas.fromLatex(SOUND.matcher(html).replaceAll("<audio></audio>"), losses);
        Element card = Jsoup.parseBodyFragment(source.replace("\0", "")).body().addClass("card");
        card.select("style").reversed().forEach(sheet -> new CardStyle(sheet.data()).applyTo(card));
        style.applyTo(card);
        if (!card.select("script, [onclick]").isEmpty()) {
            losses.add(CardLoss.SCRIPT);
        }
        if (!card.select("#image-occlusion-canvas, #io-overlay").isEmpty() || html.contains("<b>image-occlusion")) {
            losses.add(CardLoss.OCCLUSION);
            return new CardSide("", losses);
        }
        card.select("script, style, noscript, template, title, rp, textarea, svg[aria-hidden=true]")
                .remove();
        if (isFront) {
            closeHints(card, losses);
        }
        // A script may reveal what's hidden, which is safe to show with the answer.
        if (isFront || !losses.contains(CardLoss.SCRIPT)) {
            card.getAllElements().stream().skip(1).filter(CardStyle::isHidden).forEach(Element::remove);
        }
        replaceMedia(card, media, losses);
        return new CardSide(trimmed(HtmlToMarkdown.of(card)), losses);
    }

    private static void closeHints(Element card, Set<CardLoss> losses) {
        for (Element hint : card.select("details:not([open])")) {
            List<Element> summary = hint.select("> summary");
            hint.empty().appendChildren(summary);
            losses.add(CardLoss.HINT);
        }
    }

    private static void replaceMedia(Element card, AnkiMedia media, Set<CardLoss> losses) {
        for (Element formula : card.select("math, .katex")) { // as copied from a web page
            String tex = formula.select("annotation[encoding*=tex]").text();
            if (!tex.isEmpty()) {
                formula.replaceWith(new TextNode("\\(" + tex + "\\)"));
            }
        }
        for (Element element : card.select("audio, video, iframe, object, embed, canvas, svg, math")) {
            losses.add(element.is("audio, video") ? CardLoss.SOUND : CardLoss.EMBEDDED);
            element.replaceWith(new TextNode(LEFT_OUT));
        }
        for (Element picture : card.select("img")) {
            media.name(picture.attr("src").strip(), losses)
                    .ifPresentOrElse(
                            name -> picture.attr("src", name), () -> picture.replaceWith(new TextNode(LEFT_OUT)));
        }
    }

    private static String trimmed(String markdown) {
        return RULES_AT_THE_ENDS.matcher(markdown.strip()).replaceAll("");
    }

    /// Drops a repetition of the question, which Onsite shows anyway.
    CardSide after(CardSide front) {
        if (front.markdown.isEmpty() || !markdown.startsWith(front.markdown)) {
            return this;
        }
        String rest = markdown.substring(front.markdown.length());
        boolean endsLine = rest.isEmpty() || rest.startsWith("\n\n") || rest.startsWith("  \n");
        return endsLine ? new CardSide(trimmed(rest), losses) : this;
    }

    static boolean isEmpty(String markdown) {
        return markdown.replace(LEFT_OUT, "").isBlank();
    }
}
