package onsite.app.anki;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Anki's notations for formulas.
final class Formulas {
    /// The first group is an inline formula, and the second a displayed one.
    static final Pattern MATHJAX = Pattern.compile("(?s)\\\\\\(((?:(?!\\\\\\().)*?)\\\\\\)|\\\\\\[(.{0,5000}?)\\\\\\]");

    private static final Pattern LATEX = Pattern.compile("(?si)\\[(\\$\\$?|latex)\\]((?:(?!\\[\\1\\]).)*?)\\[/\\1\\]");
    private static final Pattern DOLLARS = Pattern.compile("(\\$\\$?)([^$]++)\\1");

    private Formulas() {}

    /// Removes the highlight of a cloze from formulas, where a tag would split them.
    static String withoutBold(String html) {
        return MATHJAX.matcher(html)
                .replaceAll(formula -> Matcher.quoteReplacement(formula.group().replaceAll("</?b>", "")));
    }

    /// Rewrites the older LaTeX tags in MathJax's notation.
    static String fromLatex(String html, Set<CardLoss> losses) {
        return LATEX.matcher(html).replaceAll(block -> {
            if (block.group(1).startsWith("$")) {
                return replacement(block);
            }
            losses.add(CardLoss.LATEX);
            return Matcher.quoteReplacement(DOLLARS.matcher(block.group(2)).replaceAll(Formulas::replacement));
        });
    }

    private static String replacement(MatchResult formula) {
        String tex = formula.group(2).replaceAll("</?[a-z][^<>]*>", " ");
        return Matcher.quoteReplacement(formula.group(1).equals("$") ? "\\(" + tex + "\\)" : "\\[" + tex + "\\]");
    }
}
