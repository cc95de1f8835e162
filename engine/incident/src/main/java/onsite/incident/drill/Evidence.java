package onsite.incident.drill;

import java.util.List;
import onsite.exercise.KebabCaseEnum;

/// A snapshot of something that a candidate saw, such as a log group or a trace. Candidates pin it, and
/// [IncidentSignal#isShownBy] decides what it proves.
///
/// @param of the service or server that it's about; for SQL, the statement; may be empty
/// @param subject distinguishes it from others of its kind, such as the id of a trace
/// @param title for display, such as `Expected one row, but found none`
/// @param facts the values that clues are matched against
public record Evidence(Kind kind, String of, String subject, String title, List<Fact> facts) {
    public Evidence {
        facts = List.copyOf(facts);
    }

    /// The source of the evidence. The README of `content/incidents` lists the facts of each kind.
    public enum Kind implements KebabCaseEnum {
        LOG,
        TRACE,
        PLAN,
        REQUESTS,
        CLIENT,
        GAUGE,
        SETTINGS,
        THREADS,
        HEAP,
        CHANGE,
        QUEUE,
        JOBS,
        SQL
    }

    /// @param amount a count or a quantity
    /// @param millis the total duration; 0 if it doesn't apply
    public record Fact(String text, double amount, double millis) {
        public Fact(String text, double amount) {
            this(text, amount, 0);
        }
    }

    /// Returns the id that the web page sends to pin it.
    public String key() {
        return kind.id() + ":" + of + ":" + subject;
    }
}
