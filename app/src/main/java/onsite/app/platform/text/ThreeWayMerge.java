package onsite.app.platform.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.codebase.diff.SequenceDiff;
import onsite.codebase.diff.SequenceDiff.Edit;

/// A word-level three-way merge, which keeps a user's edits when their draft is regenerated.
public final class ThreeWayMerge {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+(?:[.,][0-9]+\\p{L}?)*|\\X");

    private ThreeWayMerge() {}

    /// Replaces the words of the old draft from `from` up to `to`.
    private record Change(int from, int to, String text) {}

    /// @return empty if both changed the same place in different ways
    public static Optional<String> merge(String draft, String edited, String newDraft) {
        List<String> words = words(draft);
        List<Change> changes = new ArrayList<>(changes(words, words(edited)));
        changes.addAll(changes(words, words(newDraft)));
        changes.sort((a, b) -> Integer.compare(a.from(), b.from()));
        var merged = new StringBuilder();
        int done = -1;
        for (Change change : changes.stream().distinct().toList()) {
            if (change.from() <= done) {
                return Optional.empty();
            }
            words.subList(Math.max(0, done), change.from()).forEach(merged::append);
            merged.append(change.text());
            done = change.to();
        }
        words.subList(Math.max(0, done), words.size()).forEach(merged::append);
        return Optional.of(merged.toString());
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private static List<Change> changes(List<String> before, List<String> after) {
        List<Change> changes = new ArrayList<>();
        int at = 0;
        for (Edit<String> edit : SequenceDiff.between(before, after)) {
            int next = edit.kind() == SequenceDiff.Kind.ADDED ? at : at + 1;
            if (edit.kind() != SequenceDiff.Kind.SAME) {
                boolean continues = !changes.isEmpty() && changes.getLast().to() == at;
                Change open = continues ? changes.removeLast() : new Change(at, at, "");
                changes.add(new Change(open.from(), next, open.text() + (next == at ? edit.element() : "")));
            }
            at = next;
        }
        return changes;
    }
}
