package onsite.objectdesign.churn;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingInt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.objectdesign.churn.CodeChurn.Edit;
import onsite.objectdesign.churn.SourceCode.Function;

/// Counts the statements of logic that were added, edited or removed inside functions that already existed.
///
/// It pairs each old function with the one that it became, and sets aside the statements that stayed, moved or only got
/// new names. Of the rest, wiring is free: a statement without logic that sets up an object, hands work to another
/// class, or registers a case. An edited statement is one change, not a removal and an addition. For one use only.
final class ChurnCounter {
    /// The share of their statements that two functions with different names need in common to be the same one.
    private static final double SIMILARITY_MIN = 0.5;

    /// High, because small classes with the same interface look alike anyway.
    private static final int COPIED_MIN = 8;

    /// An old function, and the statements in which its new version differs.
    ///
    /// @param now the old function again if it's gone
    private record Change(Function old, Function now, List<Statement> removed, List<Statement> added) {}

    private final SourceCode before;
    private final SourceCode after;
    private final Set<String> types;
    private final Set<String> declared;
    private final Set<String> variables;
    private final Map<Statement, List<String>> shapes = new HashMap<>();

    /// The new version's functions that no old one has been paired with.
    private final List<Function> fresh;

    /// The labels of the cases that this version registers.
    private final Set<List<String>> registered = new HashSet<>();

    ChurnCounter(SourceCode before, SourceCode after) {
        this.before = before;
        this.after = after;
        types = union(before.types().stream(), after.types().stream());
        declared = union(
                types.stream(),
                Stream.concat(before.functions().stream(), after.functions().stream())
                        .map(Function::name));
        variables = union(before.variables().stream(), after.variables().stream());
        fresh = new ArrayList<>(after.functions());
    }

    private static Set<String> union(Stream<String> first, Stream<String> second) {
        return Stream.concat(first, second).collect(Collectors.toSet());
    }

    CodeChurn count() {
        List<Change> changes = pairFunctions();
        changes.forEach(change -> setAsideMoves(change, changes));
        List<Edit> edits = Stream.concat(
                        changes.stream().map(change -> new Edit(change.now.label(), cost(change))),
                        fresh.stream().flatMap(function -> copy(function, changes).stream()))
                .filter(edit -> edit.statements() > 0)
                .sorted(comparingInt(Edit::statements).reversed())
                .toList();
        int newFunctions =
                (int) fresh.stream().filter(each -> !each.isConstructor()).count();
        return new CodeChurn(
                edits, Math.max(0, after.types().size() - before.types().size()), newFunctions);
    }

    /// Pairs by name first. Overloads and the methods of enum constants share theirs, so unchanged ones go before that.
    private List<Change> pairFunctions() {
        var changes = new ArrayList<Change>();
        var unpaired = new ArrayList<>(before.functions());
        List<BiPredicate<Function, Function>> rules = List.of(
                (old, now) -> hasSameName(old, now) && old.statements().equals(now.statements()),
                ChurnCounter::hasSameName,
                (old, now) -> old.isConstructor() == now.isConstructor() && similarity(old, now) >= SIMILARITY_MIN);
        for (BiPredicate<Function, Function> rule : rules) {
            for (Function old : List.copyOf(unpaired)) {
                fresh.stream()
                        .filter(now -> rule.test(old, now))
                        .max(comparingDouble(now -> similarity(old, now)))
                        .ifPresent(now -> {
                            unpaired.remove(old);
                            fresh.remove(now);
                            changes.add(compare(old, now));
                        });
            }
        }
        unpaired.forEach(
                old -> changes.add(new Change(old, old, new ArrayList<>(old.statements()), new ArrayList<>())));
        return changes;
    }

    private static boolean hasSameName(Function old, Function now) {
        return old.name().equals(now.name()) && old.owner().equals(now.owner());
    }

    /// The Sørensen–Dice coefficient of their statements' shapes.
    private double similarity(Function old, Function now) {
        var rest = new ArrayList<>(old.statements());
        cancel(rest, new ArrayList<>(now.statements()), this::hasSameShape);
        int shared = old.statements().size() - rest.size();
        return 2.0
                * shared
                / Math.max(1, old.statements().size() + now.statements().size());
    }

    private Change compare(Function old, Function now) {
        var change = new Change(old, now, new ArrayList<>(old.statements()), new ArrayList<>(now.statements()));
        cancel(change.removed, change.added, Statement::equals);
        cancel(change.removed, change.added, (removed, added) -> added.onlyPassesMoreThan(removed));
        cancel(change.removed, change.added, this::hasSameShape);
        return change;
    }

    /// Takes each matching pair out of the two lists.
    private static void cancel(
            List<Statement> removed, List<Statement> added, BiPredicate<Statement, Statement> matches) {
        for (var olds = removed.iterator(); olds.hasNext(); ) {
            Statement old = olds.next();
            for (int i = 0; i < added.size(); i++) {
                if (matches.test(old, added.get(i))) {
                    added.remove(i);
                    olds.remove();
                    break;
                }
            }
        }
    }

    private boolean hasSameShape(Statement first, Statement second) {
        return shape(first).equals(shape(second));
    }

    private List<String> shape(Statement statement) {
        return shapes.computeIfAbsent(statement, _ -> statement.shape(declared, variables));
    }

    /// Sets aside the statements that moved to another function, and the calls that took their place.
    private void setAsideMoves(Change change, List<Change> all) {
        change.removed.removeIf(statement -> statement.onlyExits(types));
        if (change.removed.isEmpty()) {
            return;
        }
        var destinations = new HashSet<String>();
        var moved = new HashSet<Statement>();
        for (Function function : fresh) {
            Set<List<String>> expressions = function.statements().stream()
                    .map(statement -> Statement.expression(shape(statement)))
                    .collect(Collectors.toSet());
            for (Statement statement : change.removed) {
                if (expressions.contains(Statement.expression(shape(statement)))) {
                    moved.add(statement);
                    destinations.add(function.name());
                }
            }
        }
        change.removed.removeAll(moved);
        change.added.removeIf(statement -> statement.operators().isEmpty() && statement.uses(destinations));
        all.forEach(other -> cancel(change.removed, other.added, this::hasSameShape));
    }

    private int cost(Change change) {
        if (change.removed.isEmpty() && change.added.isEmpty()) {
            return 0;
        }
        Set<String> collaborators = after.collaborators(change.now);
        // An edited case isn't a new one.
        if (change.removed.stream().noneMatch(Statement::decides)) {
            setAsideRegistrations(change, collaborators);
        }
        return Math.max(
                logic(change.removed, change.old, before.collaborators(change.old)),
                logic(change.added, change.now, collaborators));
    }

    private int logic(List<Statement> statements, Function function, Set<String> collaborators) {
        return (int) statements.stream()
                .filter(each -> !function.isConstructor() || each.decides())
                .filter(each -> !each.onlyExits(types))
                .filter(each -> !(each.isPlain() && each.uses(collaborators)))
                .count();
    }

    /// Sets aside new rows of a table, however it's written. A case that's needed in several functions is only free in
    /// the first: the others are edits that one table would have saved.
    private void setAsideRegistrations(Change change, Set<String> collaborators) {
        List<Statement> body = change.now.statements();
        if (body.stream().allMatch(Statement::isPlain) && change.removed.isEmpty()) {
            Set<List<String>> rows =
                    change.old.statements().stream().map(this::row).collect(Collectors.toSet());
            change.added.removeIf(statement -> rows.contains(row(statement)));
        }
        for (int i = 0; i + 1 < body.size(); i++) {
            Statement label = body.get(i);
            Statement value = body.get(i + 1);
            if (change.added.contains(label) && isRow(label, value, collaborators)) {
                change.added.remove(value);
                if (registered.add(label.tokens())) {
                    change.added.remove(label);
                }
            }
        }
    }

    private List<String> row(Statement statement) {
        return shape(statement).stream()
                .map(token -> Lexer.isLiteral(token) ? "0" : token)
                .toList();
    }

    /// Whether they're like `case SMALL -> 200`, or like `if (size == SMALL) return new FlatRate()`.
    private boolean isRow(Statement label, Statement value, Set<String> collaborators) {
        if (!value.isPlain()) {
            return false;
        }
        boolean returns = value.first().equals("return");
        if (label.first().equals("case")) {
            return label.operators().isEmpty()
                    && (returns || label.tokens().getLast().equals("->"));
        }
        return label.first().equals("if")
                && (label.operators().equals(List.of("==")) || label.operators().equals(List.of("is")))
                && returns
                && value.uses(collaborators);
    }

    /// Finds out whether a new function is a pasted copy of one that's still there. Editing a copy is no better than
    /// editing the original.
    private Optional<Edit> copy(Function function, List<Change> changes) {
        if (function.statements().size() < COPIED_MIN) {
            return Optional.empty();
        }
        for (Change change : changes) {
            Set<Statement> original = new HashSet<>(change.old.statements());
            original.retainAll(new HashSet<>(change.now.statements()));
            int copied = (int) function.statements().stream()
                    .filter(each -> original.contains(each) && !each.onlyExits(types))
                    .count();
            if (copied >= COPIED_MIN && after.functions().contains(change.now)) {
                return Optional.of(new Edit("a copy of " + change.now.label(), copied));
            }
        }
        return Optional.empty();
    }
}
