package onsite.app.exercises.concurrency;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.concurrency.Interleaving;
import onsite.concurrency.Interleaving.Account;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Failure;

/// A failing interleaving in a kata's report: a table on the page, and a list of calls and steps in the terminal.
public record InterleavingFigure(Interleaving order, InterleavingTable table) implements ReportBlock.Figure {
    private static final int CODE_LINES_MAX = 8;
    private static final int THREADS_MAX = 8;
    private static final int STEPS_MAX = 100;

    /// Empty if the judgement has no interleaving.
    static Optional<InterleavingFigure> of(Judgement judgement) {
        return judgement.evidence(Interleaving.class).map(order -> {
            Failure failure = judgement.failure().orElseThrow();
            return new InterleavingFigure(order, InterleavingTable.of(order, failure.test(), failure.message()));
        });
    }

    @Override
    public String template() {
        return "exercises/concurrency/interleaving";
    }

    @Override
    public void print(TerminalWriter out) {
        Account account = account();
        String happened = (account.happened() + " " + account.should()).strip();
        // The report's summary is usually the first sentence.
        out.paragraph(
                happened.startsWith(table.why())
                        ? happened.substring(table.why().length()).strip()
                        : happened);
        out.gap();
        out.section("Promise", account.promise());
        out.section("Test", order.about());
        out.section("Setup", account.setup(), 2 * CODE_LINES_MAX);
        out.section("Calls", calls(account), 4 * CODE_LINES_MAX);
        out.section("Steps", steps(), STEPS_MAX);
    }

    private Account account() {
        return order.account().orElse(new Account("", "", "", "", List.of(), Optional.empty()));
    }

    /// The setup, the calls and the steps, without the name of the bug.
    List<String> schedule() {
        return List.of(account().setup(), calls(account()), "", steps());
    }

    /// Collapses repeated steps, and the reads of a spin loop.
    private String steps() {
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
    private String calls(Account account) {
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
}
