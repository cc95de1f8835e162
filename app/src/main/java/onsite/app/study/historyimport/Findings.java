package onsite.app.study.historyimport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Csv;
import onsite.app.platform.text.DisplaySanitizer;
import onsite.app.platform.text.TextLayout;
import onsite.app.study.importpreview.SideBySide;
import onsite.exercise.text.HumanFormat;

/// Collects what the readers find, and what they leave out.
final class Findings {
    private static final int LISTED_MAX = 10_000;
    static final int EXAMPLES_MAX = 1_000;
    static final int SEARCHES_MAX = 4_000;
    static final String UNSOLVED = "it isn't marked as solved";

    final List<Mention> mentions = new ArrayList<>();
    private final List<Skip> skips = new ArrayList<>();
    private final Map<Integer, List<String>> originals = new TreeMap<>();
    private List<SideBySide.Column> columns = List.of();
    private final List<Integer> unreadLines = new ArrayList<>();
    private final Map<Integer, RowDetails> details = new HashMap<>();
    private int listed;
    private int searches;
    private int linesBefore;
    private final boolean wantsUnsolved;

    /// @param place see [Mention#place()]
    /// @param what the place, and what's there
    record Skip(String place, String what, String cause) {}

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

    /// Keeps lines that aren't in a table, to show them beside their reading.
    void keep(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank()) {
                originals.put(linesBefore + i + 1, List.of(lines.get(i)));
            }
        }
    }

    /// Keeps a table. Only the first one, and those like it, are shown in columns.
    void keep(List<SideBySide.Column> header, List<Csv.Row> rows) {
        columns = columns.isEmpty() ? header : columns;
        boolean hasColumns = header.equals(columns);
        for (Csv.Row row : rows) {
            List<String> cells = IntStream.range(0, header.size())
                    .mapToObj(i -> ProblemTable.cell(row, i))
                    .toList();
            boolean fits =
                    hasColumns && row.cells().stream().skip(header.size()).allMatch(String::isEmpty);
            originals.put(linesBefore + row.line(), fits ? cells : List.of(String.join(" · ", row.cells())));
        }
    }

    List<SideBySide.Column> columns() {
        return columns;
    }

    /// The cells of each line that a reader kept, in order.
    Map<Integer, List<String>> originals() {
        return originals;
    }

    List<Skip> skips() {
        return List.copyOf(skips);
    }

    /// Takes mentions in place of whatever was skipped there.
    void addInstead(List<Mention> corrected) {
        Set<String> places = corrected.stream().map(Mention::place).collect(Collectors.toSet());
        skips.removeIf(skip -> places.contains(skip.place()));
        mentions.addAll(corrected);
    }

    /// @param cause a clause, such as `it isn't text`
    void skip(String path, String cause) {
        skip(path, path, cause);
    }

    private void skip(String place, String what, String cause) {
        skips.add(new Skip(place, TextLayout.cut(what, 160), cause));
    }

    void skipHeading(int line, String text) {
        if (!wantsUnsolved) {
            skipLine(line, text, "it's a heading");
        }
    }

    void skipLine(int line, String text, String cause) {
        unreadLines.add(linesBefore + line);
        String place = Mention.place(linesBefore + line);
        skip(place, place + ", " + DisplaySanitizer.quoted(HumanFormat.oneLine(text)), cause);
    }

    void skip(Mention mention, String cause) {
        skip(
                mention.place(),
                mention.place()
                        + (mention.file().isPresent()
                                ? ""
                                : ", " + DisplaySanitizer.quoted(mention.name().text())),
                cause);
    }

    /// The first skips of each cause, and how many more it has.
    List<String> losses() {
        List<String> losses = new ArrayList<>();
        Map<String, List<String>> byCause = skips.stream()
                .collect(Collectors.groupingBy(
                        Skip::cause, LinkedHashMap::new, Collectors.mapping(Skip::what, Collectors.toList())));
        byCause.forEach((cause, places) -> {
            places.stream().limit(EXAMPLES_MAX).forEach(place -> losses.add(place + ": " + cause));
            if (places.size() > EXAMPLES_MAX) {
                losses.add("and " + (places.size() - EXAMPLES_MAX) + " more for the same reason");
            }
        });
        return losses;
    }
}
