package onsite.app.codereview;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.codereview.ReviewProgram.Flaw;
import onsite.app.text.HumanFormat;
import onsite.app.web.CodeDiff;
import onsite.exercise.Growth;
import onsite.exercise.Identified;

/// One program in a round, and the candidate's review of it.
public final class ProgramReview {
    /// The answer field that holds the source of a fix that passed every test.
    static final String FIX = "fix";

    private final ReviewProgram program;
    private final List<Map<String, String>> tries = new ArrayList<>();
    private Optional<Claim> claim = Optional.empty();
    private Map<String, String> shown = Map.of();
    private Map<String, String> repair = Map.of();
    private Duration took = Duration.ZERO;

    /// The candidate's verdict on the program.
    public enum Claim implements Identified {
        MERGE,
        /// Wrong, proved by a failing input; for a kata, by a fix that passes every test.
        WRONG,
        /// Probably wrong, but without proof.
        SUSPECT,
        SLOW
    }

    public enum Outcome {
        CAUGHT("Caught", "You caught it"),
        MERGED("Merged", "Right, it's done"),
        UNPROVEN("Not proven", "Right hunch, but no proof"),
        MISSED("Missed", "You missed it"),
        ACCUSED("It was right", "It was right");

        private final String word;
        private final String headline;

        Outcome(String word, String headline) {
            this.word = word;
            this.headline = headline;
        }

        public String word() {
            return word;
        }

        public String headline() {
            return headline;
        }

        public boolean isGood() {
            return this == CAUGHT || this == MERGED;
        }
    }

    ProgramReview(ReviewProgram program) {
        this.program = program;
    }

    void tried(Map<String, String> fields) {
        tries.add(fields);
    }

    void answered(Map<String, String> fields, Duration after) {
        claim = Identified.of(Claim.class, fields.getOrDefault("claim", ""));
        shown = fields;
        took = after;
        repair = isProvenByFix() ? Map.of("source", shown(FIX)) : repair;
    }

    void repaired(Map<String, String> fields) {
        repair = fields;
    }

    public ReviewProgram program() {
        return program;
    }

    /// The candidate's inputs that the program handled correctly, as fields from [ClaimVerifier].
    public List<Map<String, String>> tries() {
        return List.copyOf(tries);
    }

    /// A field of the run that shows its flaw; empty if there's none.
    public String shown(String field) {
        return shown.getOrDefault(field, "");
    }

    /// A field of the latest repair; empty if there's none.
    public String repair(String field) {
        return repair.getOrDefault(field, "");
    }

    public boolean isRepaired() {
        return !repair.isEmpty() && repair("fails").isEmpty();
    }

    /// Whether the candidate fixed the program before its flaw was revealed.
    public boolean isProvenByFix() {
        return program.flaw() != Flaw.NONE && !shown(FIX).isEmpty();
    }

    /// Feedback on a failed fix that doesn't give the flaw away; empty if no fix has failed.
    public String failedFix() {
        if (repair("fails").isEmpty()) {
            return "";
        }
        return repair("compiles").isEmpty()
                ? "Your version doesn't compile: " + repair("message")
                : "Your version fails a test. Try another fix.";
    }

    public CodeDiff change() {
        return CodeDiff.between(program.source(), repair("source"));
    }

    public int changedLines() {
        CodeDiff change = change();
        return Math.max(change.added(), change.removed());
    }

    Duration took() {
        return took;
    }

    /// Empty until the candidate has answered.
    public Optional<Outcome> outcome() {
        return claim.map(this::outcome);
    }

    private Outcome outcome(Claim said) {
        // A failing run is proof, even if the program was classified as correct.
        if (said == Claim.WRONG && !shown("fails").isEmpty()) {
            return Outcome.CAUGHT;
        }
        return switch (program.flaw()) {
            case NONE -> said == Claim.MERGE ? Outcome.MERGED : Outcome.ACCUSED;
            case WRONG ->
                switch (said) {
                    case WRONG -> Outcome.CAUGHT;
                    case SUSPECT -> Outcome.UNPROVEN;
                    case MERGE, SLOW -> Outcome.MISSED;
                };
            case SLOW ->
                said != Claim.SLOW
                        ? Outcome.MISSED
                        : degree(shown("growth")).equals(degree(program.evidence()))
                                ? Outcome.CAUGHT
                                : Outcome.UNPROVEN;
        };
    }

    private static Optional<Integer> degree(String notation) {
        return Growth.of(notation).map(ClaimVerifier::degree);
    }

    /// Explains whether the program is correct, wrong or slow, in a sentence or two.
    public String truth() {
        if (program.flaw() == Flaw.NONE) {
            return !shown("fails").isEmpty()
                    ? "It passes our tests, but not yours."
                    : shown("growth").isEmpty()
                            ? "It passes every test."
                            : "It passes every test, and takes O(%s), like our best solution."
                                    .formatted(HumanFormat.growth(shown("best")));
        }
        if (program.flaw() == Flaw.SLOW) {
            return "We measured O(%s), and O(%s) is possible. %s"
                    .formatted(
                            HumanFormat.growth(program.evidence()), HumanFormat.growth(shown("best")), program.about());
        }
        return (claim.equals(Optional.of(Claim.SLOW)) ? "Fast or not, it's wrong. " : "") + program.about();
    }
}
