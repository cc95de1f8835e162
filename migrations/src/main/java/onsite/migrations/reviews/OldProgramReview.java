package onsite.migrations.reviews;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.session.RetiredSession.Item;
import onsite.coach.session.RetiredSession.Part;
import onsite.coach.session.ScoreRow;
import onsite.codebase.diff.CodeDiff;
import onsite.exercise.ComplexityClass;
import onsite.exercise.text.HumanFormat;

/// One program of a review, and what the candidate did with it.
final class OldProgramReview {
    enum Outcome {
        CAUGHT("Caught"),
        MERGED("Merged"),
        UNPROVEN("Not proven"),
        MISSED("Missed"),
        ACCUSED("It was right");

        private final String word;

        Outcome(String word) {
            this.word = word;
        }

        boolean isGood() {
            return this == CAUGHT || this == MERGED;
        }
    }

    /// The fields of a stored event. A missing one is empty.
    record Event(Map<String, String> fields) {
        String get(String name) {
            return fields.getOrDefault(name, "");
        }

        boolean has(String name) {
            return !get(name).isEmpty();
        }
    }

    private final String name;
    private final Event program;
    private final List<Item> items = new ArrayList<>();
    private Event answer = new Event(Map.of());
    private Duration took = Duration.ZERO;

    /// The latest repair; empty if that failed.
    private String repair = "";

    /// @param name of the exercise that the program solves
    OldProgramReview(String name, Event program) {
        this.name = name;
        this.program = program;
        addCode("Your colleague's code", program.get("source"));
    }

    void tried(Event run) {
        add("Your input, which it got right", run.get("input"), "text");
        add("Its output", run.get("theirs"), "text");
    }

    void answered(Event given, Duration after) {
        answer = given;
        took = after;
        add("Your decision", decision(), "");
        add(given.get("claim").equals("wrong") ? "Your input" : "An input that breaks it", given.get("input"), "text");
        add("Expected", given.get("expected"), "text");
        add("Its output", given.get("theirs"), "text");
        add("What goes wrong", given.get("message"), "");
        addCode("Your fix", given.get("fix"));
        if (given.has("fix") && !flaw().equals("none")) {
            repair = given.get("fix");
        }
    }

    void repaired(Event run) {
        addCode("Your repair: " + run.get("verdict"), run.get("source"));
        repair = run.has("fails") ? "" : run.get("source");
    }

    void addCode(String label, String source) {
        add(label, source, program.get("language"));
    }

    private void add(String label, String text, String language) {
        if (!text.isEmpty()) {
            items.add(new Item(label, text, language));
        }
    }

    private String decision() {
        return switch (answer.get("claim")) {
            case "merge" -> "Merge it.";
            case "wrong" -> "It's wrong.";
            case "slow" -> "It's slow: O(" + HumanFormat.growth(answer.get("growth")) + ").";
            default -> "Send it back, without proof.";
        };
    }

    Part part() {
        return new Part("The code for " + name, items);
    }

    /// `none`, `wrong` or `slow`.
    String flaw() {
        return program.get("flaw");
    }

    boolean isAnswered() {
        return answer.has("claim");
    }

    Outcome outcome() {
        String claim = answer.get("claim");
        // A failing run is proof, even if the program was classified as correct.
        if (claim.equals("wrong") && (answer.has("fails") || flaw().equals("wrong"))) {
            return Outcome.CAUGHT;
        }
        if (flaw().equals("none")) {
            return claim.equals("merge") ? Outcome.MERGED : Outcome.ACCUSED;
        }
        if (flaw().equals("slow") && claim.equals("slow")) {
            boolean isRight = degree(answer.get("growth")).equals(degree(program.get("evidence")));
            return isRight ? Outcome.CAUGHT : Outcome.UNPROVEN;
        }
        return flaw().equals("wrong") && claim.equals("suspect") ? Outcome.UNPROVEN : Outcome.MISSED;
    }

    /// Logarithmic factors didn't count.
    private static Optional<Integer> degree(String notation) {
        return ComplexityClass.of(notation).map(growth -> switch (growth) {
            case CONSTANT, LOGARITHMIC -> 0;
            case LINEAR, LINEARITHMIC -> 1;
            case QUADRATIC, QUADRATIC_LOG -> 2;
            case CUBIC -> 3;
            case EXPONENTIAL -> 4;
        });
    }

    ScoreRow row() {
        String measured = truth();
        if (!repair.isEmpty()) {
            CodeDiff change = CodeDiff.between(program.get("source"), repair);
            int lines = Math.max(change.added(), change.removed());
            measured += "\nYour repair changed " + HumanFormat.count(lines, "line") + ".";
        }
        return new ScoreRow(
                name, outcome().isGood() ? 1 : 0, 1, outcome().word + ", " + HumanFormat.clock(took), measured);
    }

    private String truth() {
        String about = program.get("about");
        String bound = answer.get("bound");
        String best = HumanFormat.growth(answer.get("best"));
        if (flaw().equals("wrong")) {
            return (answer.get("claim").equals("slow") ? "Fast or not, it's wrong. " : "") + about;
        }
        if (flaw().equals("slow")) {
            return bound.isEmpty()
                    ? "We measured O(%s), and O(%s) is possible. %s"
                            .formatted(HumanFormat.growth(program.get("evidence")), best, about)
                    : "It scales worse than our best solution, which takes %s. %s".formatted(bound, about);
        }
        if (answer.has("fails")) {
            return "It passes our tests, but not yours.";
        }
        if (!answer.has("growth")) {
            return "It passes every test.";
        }
        return bound.isEmpty()
                ? "It passes every test, and takes O(%s), like our best solution.".formatted(best)
                : "It passes every test, and scales as well on them as our best solution, which takes %s."
                        .formatted(bound);
    }
}
