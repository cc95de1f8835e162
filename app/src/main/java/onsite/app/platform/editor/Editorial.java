package onsite.app.platform.editor;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.drawing.DiagramSequence;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.judge.EditorialCode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An editorial as a sequence of prose, solutions and diagrams.
///
/// A `solutions` code block lists files in `submissions/accepted`, so the page only shows code that has been judged.
/// See [DiagramSequence] for diagram blocks.
public record Editorial(List<Block> blocks) {
    private static final Logger log = LoggerFactory.getLogger(Editorial.class);

    public sealed interface Block {
        record Prose(Html html) implements Block {}

        /// The accepted solutions of one approach.
        ///
        /// @param number unique on the page
        /// @param best whether it's the best approach; the others' code is collapsed
        record Solutions(int number, boolean best, List<Solution> each) implements Block {
            /// The solution to show first to a candidate who prefers this language.
            public Solution first(String language) {
                return each.stream()
                        .filter(solution -> solution.language.equals(language))
                        .findFirst()
                        .orElseGet(() -> language.equals(Language.JAVASCRIPT.id())
                                ? first(Language.TYPESCRIPT.id())
                                : each.getFirst());
            }
        }

        record Drawn(DiagramSequence drawing) implements Block {}
    }

    /// @param label such as `Python`, or `Python, recursive` for `recursive.py`
    public record Solution(String language, String label, String source) {}

    public Editorial {
        blocks = List.copyOf(blocks);
    }

    /// @throws IllegalArgumentException if a diagram is invalid, or a solution file doesn't exist
    public static Editorial of(Problem problem) {
        return new Editorial(Markdown.split(
                problem.editorial(), Block.Prose::new, (code, before) -> special(problem, code, before.size())));
    }

    /// The lenient version of [#of]: falls back to plain Markdown if a diagram or a solution is invalid.
    public static Editorial readable(Problem problem) {
        try {
            return of(problem);
        } catch (IllegalArgumentException e) {
            log.warn("the editorial of {} has a mistake: {}", problem.slug(), e.getMessage());
            return new Editorial(List.of(new Block.Prose(Markdown.render(problem.editorial()))));
        }
    }

    /// Whether the nearest heading above a node announces the best approach.
    private static boolean isBest(Node node) {
        for (Node above = node.getPrevious(); above != null; above = above.getPrevious()) {
            if (above instanceof Heading && above.getFirstChild() instanceof Text title) {
                return title.getLiteral().startsWith("Best");
            }
        }
        return false;
    }

    private static Optional<Block> special(Problem problem, FencedCodeBlock code, int number) {
        String kind = code.getInfo() == null ? "" : code.getInfo().strip();
        if (!kind.equals("solutions")) {
            return DiagramSequence.of(kind, code.getLiteral()).map(Block.Drawn::new);
        }
        List<Solution> each =
                code.getLiteral().lines().map(file -> solution(problem, file)).toList();
        return Optional.of(new Block.Solutions(number, isBest(code), each));
    }

    private static Solution solution(Problem problem, String file) {
        Language language = Language.ofFileName(file)
                .orElseThrow(() -> new IllegalArgumentException(file + " is in no language that Onsite supports."));
        try {
            return new Solution(
                    language.id(),
                    language.label() + variant(file.substring(0, file.lastIndexOf('.'))),
                    EditorialCode.read(problem, file).strip());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "There's no " + file + (file.contains("/") ? "." : " in submissions/accepted."), e);
        }
    }

    /// `, from both ends` for `FromBothEnds`. Empty for the usual names.
    private static String variant(String name) {
        return name.equalsIgnoreCase("solution")
                        || name.equals("BruteForce")
                        || name.equals("brute_force")
                        || name.startsWith("approaches/")
                ? ""
                : ", "
                        + name.replace('_', ' ')
                                .replaceAll("(?<=[a-z])(?=[A-Z])", " ")
                                .toLowerCase(Locale.ROOT);
    }
}
