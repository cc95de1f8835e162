package onsite.app.study.anki;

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
    private static final Pattern ENVIRONMENT = Pattern.compile(
            "(?s)\\\\begin\\{((math|displaymath|equation|eqnarray|align|gather|multline)\\*?)\\}(.{0,5000}?)\\\\end\\{\\1\\}");

    /// Whichever begins first, because an environment may be inside another notation.
    private static final Pattern ANY_FORMULA =
            Pattern.compile(ENVIRONMENT.pattern() + "|\\$\\$[^$]++\\$\\$|\\$[^$]++\\$|" + MATHJAX.pattern());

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
            return Matcher.quoteReplacement(ANY_FORMULA.matcher(block.group(2)).replaceAll(Formulas::inLatexBlock));
        });
    }

    private static String inLatexBlock(MatchResult formula) {
        if (formula.group(1) == null) {
            return Matcher.quoteReplacement(DOLLARS.matcher(formula.group()).replaceAll(Formulas::replacement));
        }
        String body = formula.group(3);
        return switch (formula.group(2)) {
            case "math" -> delimited(body, true);
            case "align", "eqnarray" -> delimited("\\begin{aligned}" + body + "\\end{aligned}", false);
            case "gather", "multline" -> delimited("\\begin{gathered}" + body + "\\end{gathered}", false);
            default -> delimited(body, false);
        };
    }

    private static String replacement(MatchResult formula) {
        return delimited(formula.group(2), formula.group(1).equals("$"));
    }

    private static String delimited(String html, boolean isInline) {
        String tex = html.replaceAll("</?[a-z][^<>]*>", " ");
        return Matcher.quoteReplacement(isInline ? "\\(" + tex + "\\)" : "\\[" + tex + "\\]");
    }
}
