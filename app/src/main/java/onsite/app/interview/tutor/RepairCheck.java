package onsite.app.interview.tutor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Judgement;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.rubrics.TutorTurn;

/// Proves that a line is to blame. The model's repair has to pass the whole judge. If it has several edits, it has to
/// fail without the one to that line, and that one has to help by itself.
///
/// @param judge returns empty if it can't tell
record RepairCheck(CodeEvidence original, Function<Submission, Optional<Judgement>> judge) {
    private static final int EDITS_MAX = 12;
    private static final int LINES_PER_EDIT_MAX = 5;
    private static final int CHARACTERS_PER_EDIT_MAX = 400;

    private static final Pattern RETURN = Pattern.compile("\\s*return\\b.*");

    private static final Pattern LOOP_THAT_ANSWERS =
            Pattern.compile("(?s)\\b(?:for|while)\\b.*\\breturn +(?!(?i:true|false|none|null|nil)|-?\\d)\\S");

    /// @return what the judge has shown, as a sentence
    String prove(TutorTurn.Line claimed, Map<TutorTurn.Line, String> repair) throws RefutedClaimException {
        var source = new NumberedSource(original.code());
        TutorTurn.Line blamed = source.resolve(claimed);
        var edits = new HashMap<TutorTurn.Line, String>();
        for (var edit : repair.entrySet()) {
            TutorTurn.Line line = source.resolve(edit.getKey());
            if (!edit.getValue().stripTrailing().equals(source.text(line).stripTrailing())) {
                edits.put(line, edit.getValue());
            }
        }
        if (!edits.containsKey(blamed)) {
            throw new RefutedClaimException("The reply blamed a line without repairing it.");
        }
        if (edits.size() > EDITS_MAX
                || edits.entrySet().stream().anyMatch(edit -> isRewrite(source, edit.getKey(), edit.getValue()))) {
            throw new RefutedClaimException("The reply blamed one line, but its repair rewrites the code.");
        }
        if (judged(source.with(edits)).verdict() != Verdict.ACCEPTED) {
            throw new RefutedClaimException("The reply blamed a line, but its repair didn't pass the tests.");
        }
        String ownEdit = Objects.requireNonNull(edits.remove(blamed));
        if (edits.isEmpty()) {
            long lines = ownEdit.lines().count();
            String change = lines > 1
                    ? "Replacing " + source.describe(blamed) + " with " + lines + " lines"
                    : "One change at " + source.describe(blamed);
            return change + " makes your code pass.";
        }
        if (!isProgress(judged(source.with(Map.of(blamed, ownEdit))), blamed)
                || judged(source.with(edits)).verdict() == Verdict.ACCEPTED) {
            throw new RefutedClaimException(
                    "The reply blamed a line, but its repair didn't show that the bug is there.");
        }
        return "A change at " + source.describe(blamed) + " gets your code further. It passes after changes to "
                + HumanFormat.count(edits.size(), "more line") + ".";
    }

    /// An innocent line also seems to need its edit if the others rename its variable, or cancel the edit out. But
    /// such an edit fixes nothing by itself.
    private boolean isProgress(Judgement after, TutorTurn.Line edited) {
        Judgement before = original.judgement();
        if (after.testsPassed() > before.testsPassed()) {
            return true;
        }
        if (after.testsPassed() < before.testsPassed()
                || (after.verdict() == Verdict.COMPILE_ERROR && before.verdict() != Verdict.COMPILE_ERROR)) {
            return false;
        }
        Optional<Integer> errorLine = before.failure().flatMap(Judgement.Failure::line);
        return errorLine.equals(Optional.of(edited.number()))
                && !after.failure().flatMap(Judgement.Failure::line).equals(errorLine);
    }

    /// Any line could be "repaired" by putting a whole solution there, and returning before the candidate's code.
    private static boolean isRewrite(NumberedSource source, TutorTurn.Line line, String replacement) {
        if (replacement.lines().count() > LINES_PER_EDIT_MAX || replacement.length() > CHARACTERS_PER_EDIT_MAX) {
            return true;
        }
        boolean addsSolution = LOOP_THAT_ANSWERS.matcher(replacement).find()
                && !source.text(line).contains("return");
        boolean redefinesMethod = replacement
                .lines()
                .filter(each -> !each.equals(source.text(line)))
                .anyMatch(each -> each.strip().startsWith("def ")
                        && source.code().files().getOrDefault(line.file(), "").contains(each));
        if (addsSolution || redefinesMethod) {
            return true;
        }
        List<String> lines = Stream.concat(replacement.lines(), source.nextCode(line).stream())
                .filter(each -> !each.isBlank())
                .toList();
        boolean leavesDeadCode = IntStream.range(1, lines.size())
                .anyMatch(i ->
                        RETURN.matcher(lines.get(i - 1)).matches() && indent(lines.get(i)) == indent(lines.get(i - 1)));
        return leavesDeadCode && !RETURN.matcher(source.text(line)).matches();
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private Judgement judged(Submission code) throws RefutedClaimException {
        return judge.apply(code)
                .orElseThrow(() ->
                        new RefutedClaimException("The reply blamed a line, and Onsite couldn't judge its repair."));
    }
}
