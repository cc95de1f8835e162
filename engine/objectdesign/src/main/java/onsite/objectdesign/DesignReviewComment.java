package onsite.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.exercise.Judgement;
import onsite.objectdesign.review.DesignFlaw;
import onsite.objectdesign.review.DesignPrinciple;

/// A design review comment on a submission.
///
/// @param line from 1
/// @param quote the lines that show the flaw, each with its number; empty if `line` says it all
public record DesignReviewComment(String file, int line, String principle, String advice, String quote) {
    private static final int PASSAGES_MAX = 8;
    private static final int PASSAGE_LINES_MAX = 7;
    private static final int LINE_CHARACTERS_MAX = 160;

    public DesignReviewComment(String file, int line, String principle, String advice) {
        this(file, line, principle, advice, "");
    }

    static DesignReviewComment about(DesignFlaw flaw, Map<String, String> files) {
        String quote = quote(flaw.file(), flaw.evidence(), files);
        return new DesignReviewComment(
                flaw.file(), flaw.line(), flaw.principle().label(), flaw.advice(), quote);
    }

    /// A judgement's review comments.
    public static List<DesignReviewComment> of(Judgement judgement) {
        return judgement
                .evidence(DesignEvidence.class)
                .map(DesignEvidence::comments)
                .orElse(List.of());
    }

    /// The comment that one class does everything, if the review made it.
    public static Optional<DesignReviewComment> aboutGodClass(Judgement judgement) {
        return of(judgement).stream()
                .filter(comment -> comment.principle.equals(DesignPrinciple.DIVIDED_WORK.label()))
                .findFirst();
    }

    /// The quote, or else the comment's own line.
    public String quoteIn(Map<String, String> files) {
        return quote.isEmpty() ? quote(file, List.of(new DesignFlaw.Lines(file, line, line)), files) : quote;
    }

    /// Names the files only if a passage isn't in the comment's own.
    private static String quote(String file, List<DesignFlaw.Lines> passages, Map<String, String> files) {
        boolean namesFiles =
                passages.stream().anyMatch(passage -> !passage.file().equals(file));
        return passages.stream()
                .limit(PASSAGES_MAX)
                .map(passage -> (namesFiles ? passage.file() + "\n" : "")
                        + numbered(passage, files.getOrDefault(passage.file(), "")))
                .collect(Collectors.joining("\n"));
    }

    private static String numbered(DesignFlaw.Lines passage, String source) {
        int count = Math.max(1, passage.last() - passage.first() + 1);
        List<String> lines = source.lines()
                .skip(Math.max(0, passage.first() - 1))
                .limit(Math.min(count, PASSAGE_LINES_MAX))
                .map(line -> line.replace("\t", "    "))
                .collect(Collectors.joining("\n"))
                .stripIndent()
                .lines()
                .toList();
        var numbered = new ArrayList<String>();
        for (String line : lines) {
            int number = passage.first() + numbered.size();
            boolean isLong = line.length() > LINE_CHARACTERS_MAX;
            numbered.add("%4d | %s".formatted(number, isLong ? line.substring(0, LINE_CHARACTERS_MAX) + "…" : line));
        }
        if (count > PASSAGE_LINES_MAX) {
            numbered.add("     | …");
        }
        return String.join("\n", numbered);
    }
}
