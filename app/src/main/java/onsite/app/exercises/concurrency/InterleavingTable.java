package onsite.app.exercises.concurrency;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.concurrency.Interleaving;
import onsite.concurrency.Interleaving.Account;
import onsite.concurrency.Interleaving.Step;
import onsite.concurrency.Interleaving.Stuck;
import onsite.concurrency.Kata;
import onsite.exercise.text.HumanFormat;

/// A thread interleaving as a table: a column for each thread, and a row for each turn in which one of them runs. The
/// last row is the failure.
///
/// @param about describes the test
/// @param why it went wrong, as a sentence; may be empty
/// @param details the sentences that support `why`; may be empty
/// @param promise the violated guarantee from the statement; may be empty
/// @param variable whose value has its own column; may be empty
/// @param culprits the source lines that the interleaving proves to be at fault; usually none
public record InterleavingTable(
        String about,
        String why,
        String details,
        String promise,
        List<Column> columns,
        String variable,
        List<Turn> turns,
        List<Line> culprits) {
    /// How many characters fit above the last column.
    private static final int VARIABLE_MAX = 9;

    private static final String OLD = "an old value";

    private static final Pattern GOT = Pattern.compile("(gets .*) from (?:.*\\.)?(\\w+)\\(.*\\)");

    /// The noise at the end of a line that opens a block: the `throws` clause and the brace.
    private static final Pattern OPENING = Pattern.compile("( throws [\\w., ]+)? ?\\{$");

    /// The bugs whose headline cites the faulty lines.
    private static final Set<String> CITING = Set.of("Data race", "Missing await");

    private static final Pattern CITED = Pattern.compile("\\b[Ll]ine (\\d+)");

    public record Column(String thread, List<String> calls) {}

    /// @param cells one for each column, or a single one that is as wide as all of them
    /// @param value of the variable after this turn
    /// @param wrong whether it ends with the wrong value
    public record Turn(List<Cell> cells, String value, boolean wrong) {}

    /// @param note what the thread still holds while others run; may be empty
    /// @param mark `from`, `through` or `to` if the thread holds something or waits; may be empty
    public record Cell(List<Line> lines, String note, String mark) {}

    /// @param number 1-based; 0 if it isn't a line of the submission
    public record Line(int number, String code, String words) {}

    /// @param name of the bug
    /// @param message the failure's message, for an interleaving that has no account of what happened
    public static InterleavingTable of(Interleaving order, String name, String message) {
        String sentence =
                headline(order).or(() -> order.account().map(Account::happened)).orElse(message);
        return new TableBuilder(order, name, sentence).table();
    }

    private static Optional<String> headline(Interleaving order) {
        return order.account().flatMap(Account::headline);
    }

    private static final class TableBuilder {
        private final Interleaving order;
        private final String bug;
        private final String sentence;
        private final List<Step> steps;
        private final List<List<Step>> turns = new ArrayList<>();
        private final SequencedSet<String> threads = new LinkedHashSet<>();
        private final String variable;
        private final List<SuspendedThreadState> values;
        private final List<SuspendedThreadState> held;

        TableBuilder(Interleaving order, String bug, String sentence) {
            this.bug = bug;
            this.order = order;
            this.sentence = sentence;
            this.steps = untilAfterwards(order.steps());
            for (Step step : steps) {
                if (turns.isEmpty() || !turns.getLast().getLast().thread().equals(step.thread())) {
                    turns.add(new ArrayList<>());
                }
                turns.getLast().add(step);
            }
            List<String> running = Stream.concat(
                            steps.stream().map(Step::thread),
                            order.stuck().stream().map(Stuck::thread))
                    .toList();
            order.threads().stream()
                    .map(Interleaving.Actor::name)
                    .filter(thread -> running.contains(thread) || isCallOf(thread))
                    .forEach(threads::add);
            threads.addAll(running);
            List<String> variables = steps.stream()
                    .map(Step::variable)
                    .filter(each -> !each.isEmpty())
                    .distinct()
                    .toList();
            boolean fits = variables.size() == 1 && variables.getFirst().length() <= VARIABLE_MAX;
            this.variable = fits ? variables.getFirst() : "";
            this.values = bug.equals("Lost update") ? SuspendedThreadState.values(turns) : List.of();
            this.held = Stream.of(
                            values, SuspendedThreadState.locks(turns, order.stuck()), SuspendedThreadState.waits(turns))
                    .flatMap(List::stream)
                    .toList();
        }

        /// Drops the test's final calls, unless other threads still run then, such as the workers of a pool
        /// that closes too early.
        private static List<Step> untilAfterwards(List<Step> steps) {
            List<Step> before = steps.stream()
                    .filter(step -> !step.thread().equals(Kata.Program.AFTERWARDS))
                    .toList();
            return steps.subList(0, before.size()).equals(before) ? before : steps;
        }

        /// Whether the sentence is about a call of this thread.
        private boolean isCallOf(String thread) {
            return sentence.startsWith(thread + "'s ");
        }

        InterleavingTable table() {
            var rows = new ArrayList<Turn>();
            String value = "";
            for (int i = 0; i < turns.size(); i++) {
                int turn = i;
                for (Step step : turns.get(i)) {
                    boolean tells =
                            step.variable().equals(variable) && !step.what().contains(OLD);
                    value = tells ? step.value() : value;
                }
                String running = turns.get(i).getFirst().thread();
                rows.add(new Turn(
                        threads.stream()
                                .map(thread ->
                                        cell(thread, turn, thread.equals(running) ? lines(turns.get(turn)) : List.of()))
                                .toList(),
                        value,
                        values.stream().anyMatch(each -> each.to() == turn)));
            }
            rows.add(new Turn(ending(), "", false));
            return new InterleavingTable(
                    order.about(),
                    values.stream()
                            .map(SuspendedThreadState::why)
                            .findFirst()
                            .or(() -> headline(order))
                            .or(this::wholeAccount)
                            .orElse(""),
                    headline(order)
                            .flatMap(_ -> wholeAccount())
                            .map(whole -> whole.substring(sentence.length()).strip())
                            .orElse(""),
                    order.account().map(Account::promise).orElse(""),
                    threads.stream().map(this::column).toList(),
                    variable,
                    rows,
                    culprits());
        }

        private Optional<String> wholeAccount() {
            return order.account().map(each -> (each.happened() + " " + each.should()).stripTrailing());
        }

        /// Both ends of the lost update, the locks of a deadlock cycle, or the lines that the headline cites. A line
        /// that merely runs last, or in which a thread waits, is often correct.
        private List<Line> culprits() {
            Map<Integer, Line> lines = new TreeMap<>();
            Stream.concat(values.stream().limit(1), SuspendedThreadState.locks(turns, order.stuck()).stream())
                    .flatMap(state -> state.causes().stream())
                    .forEach(step -> lines.putIfAbsent(step.line(), line(step.line(), step.code(), what(step))));
            order.stuck().stream()
                    .filter(each -> SuspendedThreadState.isInCycle(each, order.stuck()))
                    .forEach(each -> lines.putIfAbsent(each.line(), waiting(each)));
            if (CITING.contains(bug)) {
                CITED.matcher(sentence)
                        .results()
                        .map(cited -> Integer.parseInt(cited.group(1)))
                        .forEach(number -> lines.putIfAbsent(number, new Line(number, "", sentence)));
            }
            lines.remove(0);
            return List.copyOf(lines.values());
        }

        private Column column(String thread) {
            return new Column(
                    thread,
                    order.threads().stream()
                            .filter(each -> each.name().equals(thread))
                            .flatMap(each -> each.calls().stream())
                            .toList());
        }

        private Cell cell(String thread, int turn, List<Line> lines) {
            Optional<SuspendedThreadState> covering = held.stream()
                    .filter(each -> each.thread().equals(thread) && each.covers(turn))
                    .min(Comparator.comparing(SuspendedThreadState::harmless));
            return new Cell(
                    lines,
                    lines.isEmpty() ? covering.map(SuspendedThreadState::words).orElse("") : "",
                    covering.map(each -> mark(each, turn)).orElse(""));
        }

        private static String mark(SuspendedThreadState held, int turn) {
            String part = turn == held.from() ? "from" : turn == held.to() ? "to" : "through";
            return held.harmless() ? part + " harmless" : part;
        }

        /// Merges consecutive steps on the same source line.
        private List<Line> lines(List<Step> turn) {
            var lines = new ArrayList<Line>();
            for (Step step : turn) {
                String what = what(step);
                if (!lines.isEmpty() && step.line() > 0 && lines.getLast().number() == step.line()) {
                    Line same = lines.removeLast();
                    lines.add(new Line(same.number(), same.code(), same.words() + ", " + what));
                } else {
                    lines.add(line(step.line(), step.code(), what));
                }
            }
            return lines;
        }

        /// A step's description, without what the code and the last column already show.
        private String what(Step step) {
            Matcher got = GOT.matcher(step.what());
            return got.matches() && step.code().contains(got.group(2) + "(")
                    ? got.group(1)
                    : variable.isEmpty() ? step.what() : step.what().replace(" " + variable + ": ", " ");
        }

        private static Line line(int number, String code, String what) {
            return new Line(
                    number,
                    OPENING.matcher(code).replaceFirst(""),
                    number > 0 ? "Line " + number + " " + what : HumanFormat.capitalize(what));
        }

        private List<Cell> ending() {
            if (order.stuck().isEmpty()) {
                Optional<String> caller =
                        threads.stream().filter(this::isCallOf).findFirst();
                return caller.isEmpty()
                        ? List.of(said(sentence))
                        : threads.stream()
                                .map(thread -> thread.equals(caller.get())
                                        ? said(sentence.substring(thread.length() + 3))
                                        : new Cell(List.of(), "", ""))
                                .toList();
            }
            return threads.stream()
                    .map(thread -> cell(
                            thread,
                            turns.size(),
                            order.stuck().stream()
                                    .filter(each -> each.thread().equals(thread))
                                    .map(TableBuilder::waiting)
                                    .toList()))
                    .toList();
        }

        private static Cell said(String words) {
            return new Cell(List.of(new Line(0, "", words)), "", "");
        }

        private static Line waiting(Stuck stuck) {
            String what = stuck.holder().isEmpty()
                    ? "waits forever"
                    : "waits for %s, which %s holds".formatted(SuspendedThreadState.name(stuck.lock()), stuck.holder());
            return line(stuck.line(), stuck.code(), what);
        }
    }
}
