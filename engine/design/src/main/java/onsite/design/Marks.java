package onsite.design;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.exercise.interview.Grade;

/// What an interview earned, out of 20. First, the design has to work; then each point comes from a
/// measurement. Words earn nothing.
///
/// @param headline one or two sentences: what worked, and what didn't
/// @param weakest empty if nothing was missing
/// @param vote empty if there's not enough to tell
/// @param works whether the rows beyond the estimates count
/// @param withheld why enough points aren't a strong yes, as a sentence; may be empty
public record Marks(
        List<Row> rows,
        List<String> headline,
        Optional<Flaw> weakest,
        Optional<Grade> vote,
        boolean works,
        String withheld) {

    /// In the order in which the headline prefers them.
    public enum Topic {
        FAULTS("Faults", "Your design survived every fault."),
        ESTIMATES("Estimates", "Your estimates were right."),
        PEAK("Busiest hour", "Your design handled the busiest hour."),
        QUESTIONS("Questions", "You asked about what mattered."),
        MACHINES("Spare machines", "Your design survives losing any machine."),
        PREDICTIONS("Predictions", "You knew what would happen."),
        COST("Cost", "Your design is within budget.");

        private final String label;
        private final String praise;

        Topic(String label, String praise) {
            this.label = label;
            this.praise = praise;
        }

        public String label() {
            return label;
        }

        String praise() {
            return praise;
        }
    }

    /// @param measured the reason for the points, with a line for each thing that was measured
    /// @param flaw what cost points; empty if it has them all
    public record Row(Topic topic, int points, int most, String measured, Optional<Flaw> flaw) {}

    /// @param headline such as `You skipped a fault.`
    /// @param measured what happened, with its numbers
    /// @param advice what to do next time
    /// @param dive the deep dive that the design has to survive; empty if it's about something else
    public record Flaw(String headline, String measured, String advice, Instant at, Optional<DeepDive> dive) {
        Flaw(String headline, String measured, String advice, Instant at) {
            this(headline, measured, advice, at, Optional.empty());
        }
    }

    public Marks {
        rows = List.copyOf(rows);
        headline = List.copyOf(headline);
    }

    /// @param over an interview whose final design was measured, if it has one that can run
    public static Marks of(Interviewing over) {
        return new Grading(over).marks();
    }

    public int points() {
        return rows.stream().mapToInt(Row::points).sum();
    }

    /// 0 for a row that doesn't count.
    public int points(Topic topic) {
        return rows.stream()
                .filter(row -> row.topic() == topic)
                .mapToInt(Row::points)
                .sum();
    }
}
