package onsite.app.exercises.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TextLayout;
import onsite.linearizability.Operation;
import onsite.linearizability.SequentialModel;

/// Draws a text timeline: one row per operation, with a bar from invocation to response.
final class OperationTimeline {
    private static final int ROWS_MAX = 12;
    private static final int NAME_WIDTH_MAX = 34;
    private static final int STEP_MAX = 4;

    /// All columns except the name and the bar.
    private static final int OTHER_WIDTH = 18;

    private final SequentialModel<?> model;

    /// The line in the file for each position in the history.
    private final List<Integer> lines;

    private final List<Operation> shown;

    /// Starts and ends, each of which gets a column.
    private final TreeSet<Integer> moments = new TreeSet<>();

    private final int nameWidth;
    private final int step;

    private OperationTimeline(SequentialModel<?> model, List<Integer> lines, List<Operation> shown) {
        this.model = model;
        this.lines = lines;
        this.shown = shown;
        int longest = "operation".length();
        for (Operation each : shown) {
            longest = Math.max(longest, name(each).length());
            moments.add(each.call());
            if (each.finished()) {
                moments.add(each.end());
            }
        }
        nameWidth = Math.min(NAME_WIDTH_MAX, longest);
        int room = Terminal.WIDTH - OTHER_WIDTH - nameWidth;
        step = Math.clamp(room / moments.size(), 1, STEP_MAX);
    }

    /// Shows the last operations if there are too many.
    static List<String> of(SequentialModel<?> model, List<Integer> lines, List<Operation> operations) {
        int hidden = Math.max(0, operations.size() - ROWS_MAX);
        var chart = new OperationTimeline(model, lines, operations.subList(hidden, operations.size()));
        List<String> rows = new ArrayList<>();
        rows.add(chart.row("client", "operation", "line", ""));
        if (hidden > 0) {
            rows.add("        (the last %d of %d)".formatted(ROWS_MAX, operations.size()));
        }
        chart.shown.forEach(each -> rows.add(chart.row(each)));
        return rows;
    }

    /// Leaves out a result that means nothing, such as that of an increment.
    private String name(Operation operation) {
        String name = operation.toString();
        return model.onlyReads(operation) ? name : name.replaceFirst(" → null$", "");
    }

    private String row(Operation operation) {
        int from = column(operation.call());
        int to = operation.finished() ? column(operation.end()) : moments.size() * step;
        return row(
                String.valueOf(operation.process()),
                name(operation),
                String.valueOf(lines.get(operation.call())),
                " ".repeat(from) + "├" + "─".repeat(to - from - 1) + (operation.finished() ? "┤" : "…"));
    }

    private int column(int moment) {
        return moments.headSet(moment).size() * step;
    }

    private String row(String client, String name, String line, String bar) {
        return (TextLayout.padded(client, 8)
                        + TextLayout.padded(TextLayout.cut(name, nameWidth), nameWidth + 1)
                        + TextLayout.right(line, 6)
                        + "  "
                        + bar)
                .stripTrailing();
    }
}
