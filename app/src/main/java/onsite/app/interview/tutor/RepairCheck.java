package onsite.app.interview.tutor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

/// Proves that a line is to blame: the model's repair passes the whole judge, and fails without its edit to that line.
///
/// @param judge returns empty if it can't tell
record RepairCheck(CodeEvidence original, Function<Submission, Optional<Judgement>> judge) {
    private static final int EDITS_MAX = 12;
    private static final int LINES_PER_EDIT_MAX = 5;
    private static final int CHARACTERS_PER_EDIT_MAX = 400;
    private static final Pattern UNDEFINED_NAME = Pattern.compile("NameError|UnboundLocalError|ReferenceError");
    private static final Pattern RETURN = Pattern.compile("\\s*return\\b.*");

    private static final Pattern LOOP_THAT_ANSWERS =
            Pattern.compile("(?s)\\b(?:for|while)\\b.*\\breturn +(?!(?i:true|false|none|null|nil)|-?\\d)\\S");

    /// Each pair takes another run of the judge.
    private static final int PAIRS_MAX = 3;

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
        edits.remove(blamed);
        if (edits.isEmpty()) {
            return "One change at " + source.describe(blamed) + " makes your code pass.";
        }
        Judgement without = judged(source.with(edits));
        if (without.verdict() == Verdict.ACCEPTED
                || isBrokenByOtherEdits(without)
                || passesWithOneEditLess(source, edits)) {
            throw new RefutedClaimException(
                    "The reply blamed a line, but its repair didn't show that the bug is there.");
        }
        return "Your code passes after a change at " + source.describe(blamed) + " and at "
                + HumanFormat.count(edits.size(), "other line") + ". The bug may be in any of them.";
    }

    /// The blamed line's edit also seems needed if it only cancels out another one.
    private boolean passesWithOneEditLess(NumberedSource source, Map<TutorTurn.Line, String> others)
            throws RefutedClaimException {
        if (others.size() == 1 || others.size() > PAIRS_MAX) {
            return false;
        }
        for (TutorTurn.Line line : others.keySet()) {
            var fewer = new HashMap<>(others);
            fewer.remove(line);
            if (judged(source.with(fewer)).verdict() == Verdict.ACCEPTED) {
                return true;
            }
        }
        return false;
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

    /// After a variable is renamed, each line that uses it seems to need its edit.
    private boolean isBrokenByOtherEdits(Judgement without) {
        return isBroken(without) && !isBroken(original.judgement());
    }

    private static boolean isBroken(Judgement judgement) {
        return judgement.verdict() == Verdict.COMPILE_ERROR
                || UNDEFINED_NAME
                        .matcher(judgement
                                .failure()
                                .map(Judgement.Failure::message)
                                .orElse(""))
                        .find();
    }

    private Judgement judged(Submission code) throws RefutedClaimException {
        return judge.apply(code)
                .orElseThrow(() ->
                        new RefutedClaimException("The reply blamed a line, and Onsite couldn't judge its repair."));
    }
}
