package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TextLayout;
import onsite.exercise.text.HumanFormat;

/// Collects what the readers find, and what they leave out.
final class Findings {
    private static final int LISTED_MAX = 10_000;
    private static final int EXAMPLES_MAX = 1_000;
    static final int SEARCHES_MAX = 4_000;

    final List<Mention> mentions = new ArrayList<>();
    private final Map<String, List<String>> skippedByCause = new LinkedHashMap<>();
    private final List<Integer> unreadLines = new ArrayList<>();
    private final Map<Integer, RowDetails> details = new HashMap<>();
    private int listed;
    private int searches;
    private int linesBefore;
    private final boolean wantsUnsolved;

    /// @param wantsUnsolved whether the input lists problems to do, so that statuses don't matter
    Findings(boolean wantsUnsolved) {
        this.wantsUnsolved = wantsUnsolved;
    }

    boolean wantsUnsolved() {
        return wantsUnsolved;
    }

    /// Counts a search for similar titles, and returns false once the input has used up its share.
    boolean trySearch() {
        return ++searches <= SEARCHES_MAX;
    }

    /// Numbers the lines of the next text as if it came after this many.
    void continueAfter(int lines) {
        linesBefore = lines;
    }

    /// The lines that a reader skipped, except for headings.
    List<Integer> unreadLines() {
        return List.copyOf(unreadLines);
    }

    void add(Mention mention) {
        if (mention.file().isEmpty() && ++listed > LISTED_MAX) {
            throw new BadInputException(
                    "This list has more than 10,000 problems, the limit for one import. Check its ranges.");
        }
        mentions.add(mention.linesLater(linesBefore));
    }

    void describe(int line, RowDetails row) {
        details.put(linesBefore + line, row);
    }

    RowDetails details(int line) {
        return details.getOrDefault(line, RowDetails.NONE);
    }

    /// @param cause a clause, such as `it isn't text`
    void skip(String what, String cause) {
        skippedByCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(TextLayout.cut(what, 160));
    }

    void skipHeading(int line, String text) {
        if (!wantsUnsolved) {
            skipLine(line, text, "it's a heading");
        }
    }

    void skipLine(int line, String text, String cause) {
        unreadLines.add(linesBefore + line);
        skip("line " + line + ", " + DisplaySanitizer.quoted(HumanFormat.oneLine(text)), cause);
    }

    void skip(Mention mention, String cause) {
        skip(
                mention.place()
                        + (mention.file().isPresent()
                                ? ""
                                : ", " + DisplaySanitizer.quoted(mention.name().text())),
                cause);
    }

    /// The first skips of each cause, and how many more it has.
    List<String> losses() {
        List<String> losses = new ArrayList<>();
        skippedByCause.forEach((cause, places) -> {
            places.stream().limit(EXAMPLES_MAX).forEach(place -> losses.add(place + ": " + cause));
            if (places.size() > EXAMPLES_MAX) {
                losses.add("and " + (places.size() - EXAMPLES_MAX) + " more for the same reason");
            }
        });
        return losses;
    }
}
