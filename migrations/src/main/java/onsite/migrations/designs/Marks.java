package onsite.migrations.designs;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DeepDiveQuestion;

/// An old interview's score, out of 20.
///
/// @param headline one or two sentences: what worked, and what didn't
/// @param weakest empty if nothing was missing
/// @param vote for the measurements alone; empty if there's too little evidence
/// @param works whether the rows other than the estimates count
/// @param withheld a sentence on why the vote is lower than the points suggest; may be empty
record Marks(
        List<Row> rows,
        List<String> headline,
        Optional<Flaw> weakest,
        Optional<Grade> vote,
        boolean works,
        String withheld) {
    private static final String REHEARSED =
            "You read the worked design first, so this interview gets no grade. The next one will.";

    /// Score categories, in order of preference for the headline.
    enum Topic {
        FAULTS("Faults", "Your design survived every fault."),
        ESTIMATES("Estimates", "Your estimates were right."),
        PEAK("Busiest hour", "Your design handled the busiest hour."),
        QUESTIONS("Questions", "You asked about what mattered."),
        MACHINES("Spare machines", "Your design survives losing any machine."),
        PREDICTIONS("Predictions", "You knew what would happen."),
        COST("Cost", "Your design is within budget."),
        /// Only takes points away.
        HINTS("Hints", "");

        private final String label;
        private final String praise;

        Topic(String label, String praise) {
            this.label = label;
            this.praise = praise;
        }

        String label() {
            return label;
        }

        String praise() {
            return praise;
        }
    }

    /// @param measured the reason for the points, one line per measurement
    /// @param flaw the reason for lost points; empty for a full score
    record Row(Topic topic, int points, int most, String measured, Optional<Flaw> flaw) {}

    /// @param headline such as `You skipped a fault.`
    /// @param measured the evidence, with numbers
    /// @param advice what to do next time
    /// @param dive the deep dive that the design has to survive; empty for other flaws
    record Flaw(String headline, String measured, String advice, Instant at, Optional<DeepDiveQuestion> dive) {
        private static final Map<String, String> PLURALS = Map.of(
                "One of your predictions was off.", "# of your predictions were off.",
                "You skipped a prediction.", "You skipped # predictions.",
                "You skipped a fault.", "You skipped both faults.",
                "An estimate was far off.", "# estimates were far off.",
                "You left out an estimate.", "You left out # estimates.",
                "You didn't show how you got an estimate.", "You didn't show how you got # estimates.");

        Flaw(String headline, String measured, String advice, Instant at) {
            this(headline, measured, advice, at, Optional.empty());
        }

        /// The first of a row's flaws, with a headline that counts those of its kind.
        static Optional<Flaw> first(List<Flaw> flaws) {
            return flaws.stream().findFirst().map(first -> {
                long count = flaws.stream()
                        .filter(each -> each.headline.equals(first.headline))
                        .count();
                String plural = PLURALS.getOrDefault(first.headline, first.headline)
                        .replace("#", count == 2 ? "two" : count == 3 ? "three" : String.valueOf(count));
                return count == 1
                        ? first
                        : new Flaw(HumanFormat.capitalize(plural), first.measured, first.advice, first.at, first.dive);
            });
        }
    }

    Marks {
        rows = List.copyOf(rows);
        headline = List.copyOf(headline);
    }

    /// @param session a finished interview, whose final design was measured if it can run
    static Marks of(OldInterview session) {

        Marks marks = new OldGrader(session).marks();
        return session.isRehearsal()
                ? new Marks(marks.rows, marks.headline, marks.weakest, Optional.empty(), marks.works, REHEARSED)
                : marks;
    }

    int points() {
        return rows.stream().mapToInt(Row::points).sum();
    }
}
