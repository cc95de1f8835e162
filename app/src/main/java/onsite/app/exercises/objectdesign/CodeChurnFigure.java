package onsite.app.exercises.objectdesign;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.report.ReportBlock;
import onsite.app.platform.report.TerminalWriter;
import onsite.exercise.Language;
import onsite.exercise.text.HumanFormat;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.churn.CodeChurn;

/// Compares how much existing logic a requirement changed in the candidate's design, a good one and a tangled one.
///
/// @param good statements
/// @param tangled statements
/// @param hasGodClass whether the review found that one class does everything
public record CodeChurnFigure(CodeChurn yours, int good, int tangled, boolean hasGodClass)
        implements ReportBlock.Figure {
    static final String WHAT_COUNTS = "Fewer is better. Onsite counts the statements that you add, edit or remove"
            + " inside existing methods. New classes and methods don't count, and neither do the calls that connect"
            + " a new class, moved code, renaming or formatting.";

    private static final int EDITS_MAX = 4;

    /// Empty if the candidate's code is too long to compare.
    static Optional<CodeChurnFigure> of(
            Map<String, String> before,
            Map<String, String> after,
            DesignStage previous,
            DesignStage stage,
            boolean hasGodClass) {
        Language language = stage.language();
        return CodeChurn.between(language, before, after)
                .map(yours -> new CodeChurnFigure(
                        yours,
                        changed(language, previous.reference(), stage.reference()),
                        changed(language, previous.tangled(), stage.tangled()),
                        hasGodClass));
    }

    private static int changed(Language language, Map<String, String> before, Map<String, String> after) {
        return CodeChurn.between(language, before, after)
                .orElseThrow(() -> new IllegalStateException("the design's solution is too long: " + after.keySet()))
                .changed();
    }

    /// Such as `You added 1 type and 2 methods. You changed 3 statements in ParkingLot.park().` May be empty.
    static String describe(CodeChurn churn) {
        var added = new ArrayList<String>();
        if (churn.newTypes() > 0) {
            added.add(HumanFormat.count(churn.newTypes(), "type"));
        }
        if (churn.newFunctions() > 0) {
            added.add(HumanFormat.count(churn.newFunctions(), "method"));
        }
        var edits = new ArrayList<String>();
        for (CodeChurn.Edit edit : churn.edits().stream().limit(EDITS_MAX).toList()) {
            edits.add(HumanFormat.count(edit.statements(), "statement") + " in " + edit.function());
        }
        if (churn.edits().size() > EDITS_MAX) {
            edits.add(HumanFormat.count(churn.edits().size() - EDITS_MAX, "more method"));
        }
        return (sentence("You added ", added) + " " + sentence("You changed ", edits)).strip();
    }

    private static String sentence(String start, List<String> parts) {
        return parts.isEmpty() ? "" : start + HumanFormat.list(parts) + ".";
    }

    public String title() {
        return yours.changed() == 0
                ? "This requirement changed none of your existing logic"
                : "This requirement changed " + HumanFormat.count(yours.changed(), "statement")
                        + " of your existing logic";
    }

    /// What the candidate did, and what to make of the count. May be empty.
    public String summary() {
        return (describe(yours) + " " + caveat()).strip();
    }

    public String explanation() {
        return WHAT_COUNTS;
    }

    /// A good design may invest in one stage, and profit in a later one. A compact tangle changes little, too.
    private String caveat() {
        if (hasGodClass) {
            return "Whatever the count, one class does everything here, and that rules out a yes in a mock round.";
        }
        if (tangled <= good) {
            return "In this stage, a low count isn't a sign of a good design.";
        }
        return yours.changed() < tangled ? "This only measures change: a poor design can get a low count, too." : "";
    }

    @Override
    public String template() {
        return "exercises/objectdesign/rework";
    }

    @Override
    public void print(TerminalWriter out) {
        out.paragraph("%s. A good design changes %d, and a tangled one %d. %s"
                .formatted(title(), good, tangled, summary())
                .strip());
    }
}
