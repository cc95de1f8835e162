package onsite.bench;

import java.util.ArrayList;
import java.util.List;

/// The measurements next to their targets.
final class TargetComparisonTable {
    private final List<String> rows = new ArrayList<>();

    void row(String what, String measured, String bar, boolean held) {
        rows.add("| %s | %s | %s | %s |".formatted(what, measured, bar, held ? "held" : "missed"));
        System.err.println(rows.getLast());
    }

    String text() {
        return "| what | measured | goal | |\n|---|---|---|---|\n" + String.join("\n", rows);
    }
}
