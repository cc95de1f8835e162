package onsite.app.coding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import onsite.app.terminal.Terminal;
import onsite.app.terminal.TerminalColors;
import onsite.app.text.TextLayout;
import onsite.explorer.Interleaving;
import onsite.explorer.Interleaving.Account;

/// Formats a concurrency kata's failure for the terminal: actual and expected behavior, the violated guarantee, the
/// test's calls, and the thread interleaving.
final class KataFailureFormatter {
    private static final int LABEL = 12;
    private static final int CODE_LINES_MAX = 8;
    private static final int THREADS_MAX = 8;
    private static final int STEPS_MAX = 100;

    private final TerminalColors paint;
    private final List<String> lines = new ArrayList<>();

    private KataFailureFormatter(TerminalColors paint) {
        this.paint = paint;
    }

    /// @param bug its name, such as `Deadlock`
    static List<String> lines(String bug, Interleaving order, Account account, TerminalColors paint) {
        var text = new KataFailureFormatter(paint);
        String sentences = (bug + ". " + account.happened() + " " + account.should()).strip();
        TextLayout.wrapped(sentences, Terminal.WIDTH - 2).forEach(line -> text.lines.add("  " + line));
        text.lines.add("");
        text.add("Promise", account.promise(), Integer.MAX_VALUE);
        text.add("Test", order.about(), Integer.MAX_VALUE);
        text.add("Setup", account.setup(), 2 * CODE_LINES_MAX);
        text.add("Calls", calls(order, account), 4 * CODE_LINES_MAX);
        text.add("Steps", steps(order), STEPS_MAX);
        return text.lines;
    }

    /// Collapses repeated steps, and the reads of a spin loop.
    private static String steps(Interleaving order) {
        var steps = new ArrayList<String>();
        var reads = new HashSet<String>();
        for (String step : order.text().lines().toList()) {
            if (!step.contains(": reads ")) {
                reads.clear();
            }
            if (reads.add(step) && (steps.isEmpty() || !steps.getLast().equals(step))) {
                steps.add(step.replaceFirst(": locks$", ": takes the lock"));
            }
        }
        return String.join("\n", steps);
    }

    /// Threads that make the same calls share a line.
    private static String calls(Interleaving order, Account account) {
        var threads = new LinkedHashMap<String, List<String>>();
        for (Interleaving.Actor thread : order.threads()) {
            // A thread that runs alone already shows its calls as steps.
            if (!thread.calls().contains(account.setup())) {
                threads.computeIfAbsent(String.join("; ", thread.calls()), _ -> new ArrayList<>())
                        .add(thread.name());
            }
        }
        var lines = new ArrayList<String>();
        threads.forEach((calls, names) -> lines.add(
                (names.size() > THREADS_MAX ? names.getFirst() + " to " + names.getLast() : String.join(", ", names))
                        + ": "
                        + calls));
        if (!account.afterwards().isEmpty()) {
            lines.add("Then the test: " + String.join("; ", account.afterwards()));
        }
        return String.join("\n", lines);
    }

    /// Adds a labeled section unless it's empty. Elides the middle of a long one, keeping mostly the end, where a
    /// test fails.
    private void add(String label, String value, int linesMax) {
        var all = new ArrayList<String>();
        for (String line : value.lines().toList()) {
            String indent = " "
                    .repeat(Math.min(LABEL, line.length() - line.stripLeading().length()));
            TextLayout.wrapped(line.strip(), Terminal.WIDTH - LABEL - indent.length())
                    .forEach(part -> all.add(indent + part));
        }
        if (all.size() > linesMax) {
            List<String> middle = all.subList(linesMax / 5, all.size() - linesMax * 4 / 5 + 1);
            String gap = paint.faint("… " + middle.size() + " more lines");
            middle.clear();
            middle.add(gap);
        }
        String margin = paint.faint("  " + TextLayout.padded(label, LABEL - 2));
        for (String line : all) {
            lines.add(margin + line);
            margin = " ".repeat(LABEL);
        }
    }
}
