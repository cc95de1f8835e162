package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.exercises.labs.NarrativeLine.Weight;

/// Decides which lines of a story to collapse: first routine ones; then, if it's still long, those about other keys
/// than the failing one, and repetitions; then whatever is far from a fault, a wrong response and the end.
final class NarrativeLineCollapser {
    /// A story with at most this many lines isn't folded.
    private static final int SHORT = 12;

    private static final int LONG = 50;
    private static final int TOO_LONG = 90;

    /// The lines of context to keep around an essential line, and at the end.
    private static final int AROUND = 2;

    private static final int ENDING = 25;

    /// How often a line may repeat, ignoring its numbers, before it's folded.
    private static final int REPEATS = 4;

    private static final int KEY_LINES_MAX = 6;
    private static final int TEDIOUS = 20;

    /// The number of lines that expanding a fold reveals.
    private static final int OPENED = 100;

    private final List<NarrativeLine> lines;
    private final BitSet folded = new BitSet();

    private NarrativeLineCollapser(List<NarrativeLine> lines) {
        this.lines = lines;
    }

    /// Groups lines into rows: a single line, or all lines of a fold.
    ///
    /// @param keys those that the bug is about; empty to treat all alike
    /// @param unfolded the first line of a fold that the reader has expanded
    static List<List<NarrativeLine>> rows(List<NarrativeLine> lines, List<String> keys, OptionalInt unfolded) {
        var folds = new NarrativeLineCollapser(lines);
        if (lines.size() > SHORT) {
            folds.fold(i -> lines.get(i).weight == Weight.ROUTINE);
        }
        folds.foldPeriodicFaults();
        if (!keys.isEmpty()) {
            folds.foldOtherKeys(keys);
        }
        if (folds.rows().size() > LONG) {
            folds.foldRepeats();
        }
        if (folds.rows().size() > TOO_LONG) {
            BitSet needed = folds.needed(AROUND, ENDING);
            folds.fold(i -> !needed.get(i));
        }
        unfolded.ifPresent(from -> folds.folded.clear(from, Math.min(from + OPENED, folds.folded.nextClearBit(from))));
        return folds.rows();
    }

    private void fold(IntPredicate which) {
        IntStream.range(0, lines.size()).filter(which).forEach(folded::set);
    }

    /// Keeps the latest lines about the keys, and the essential ones with what led up to them.
    private void foldOtherKeys(List<String> keys) {
        Pattern key = Pattern.compile(
                keys.stream().map(it -> Pattern.quote('"' + it + '"')).collect(Collectors.joining("|")));
        var kept = new BitSet();
        lines.reversed().stream()
                .filter(line -> key.matcher(line.words().text()).find())
                .limit(KEY_LINES_MAX)
                .forEach(line -> kept.set(line.number));
        lines.stream()
                .filter(line -> line.weight == Weight.ESSENTIAL)
                .forEach(line -> kept.set(Math.max(0, line.number - 1), line.number + 1));
        fold(i -> !kept.get(i));
    }

    private static String shape(NarrativeLine line) {
        return (line.words().text() + line.notes).replaceAll("\\d[\\d,]*", "");
    }

    /// Of a fault that comes again and again, only the first two times and the last one stay essential.
    private void foldPeriodicFaults() {
        Map<String, List<NarrativeLine>> faults = lines.stream()
                .filter(line -> line.weight == Weight.ESSENTIAL && !line.words().has(StyledText.Tone.WRONG))
                .collect(Collectors.groupingBy(NarrativeLineCollapser::shape));
        for (List<NarrativeLine> same : faults.values()) {
            if (same.size() > TEDIOUS) {
                same.subList(2, same.size() - 1).forEach(line -> {
                    line.weight = Weight.NEWS;
                    folded.set(line.number);
                });
            }
        }
    }

    /// Folds repeated lines. Near the end, only those that repeat more than [#TEDIOUS] times.
    private void foldRepeats() {
        BitSet ending = needed(0, ENDING);
        BitSet near = needed(AROUND, 0);
        var times = new HashMap<String, Integer>();
        for (NarrativeLine line : lines) {
            int repeats = times.merge(shape(line), 1, Integer::sum);
            if ((repeats > REPEATS && !ending.get(line.number)) || (repeats > TEDIOUS && !near.get(line.number))) {
                folded.set(line.number);
            }
        }
    }

    /// The lines around essential ones, and the last ones.
    private BitSet needed(int around, int last) {
        List<NarrativeLine> shown =
                lines.stream().filter(line -> !folded.get(line.number)).toList();
        var needed = new BitSet();
        for (int i = 0; i < shown.size(); i++) {
            if (shown.get(i).weight == Weight.ESSENTIAL || i >= shown.size() - last) {
                shown.subList(Math.max(0, i - around), Math.min(shown.size(), i + around + 1))
                        .forEach(line -> needed.set(line.number));
            }
        }
        return needed;
    }

    private List<List<NarrativeLine>> rows() {
        var rows = new ArrayList<List<NarrativeLine>>();
        int from = 0;
        while (from < lines.size()) {
            int to = Math.max(from + 1, folded.nextClearBit(from));
            rows.add(lines.subList(from, to));
            from = to;
        }
        return rows;
    }
}
