package onsite.systemdesign.grading;

import java.util.List;
import java.util.Optional;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.exercise.interview.Grade;

/// A [Fact] about the simulated design, and what follows from it.
///
/// @param assumptions sentences; empty if it only rests on what the candidate drew, set or confirmed
/// @param failure a sentence for the headline; empty if nothing went wrong
/// @param limit the highest grade that it allows, unless it's assumed
record DesignFinding(
        String name,
        String value,
        String text,
        List<String> assumptions,
        Optional<String> failure,
        Optional<Grade> limit) {
    DesignFinding {
        assumptions = List.copyOf(assumptions);
    }

    static DesignFinding of(String name, String value, String text, List<String> assumptions) {
        return new DesignFinding(name, value, text, assumptions, Optional.empty(), Optional.empty());
    }

    DesignFinding failing(String headline) {
        return new DesignFinding(name, value, text, assumptions, Optional.of(headline), limit);
    }

    DesignFinding atMost(Grade grade) {
        return new DesignFinding(name, value, text, assumptions, failure, Optional.of(grade));
    }

    boolean isAssumed() {
        return !assumptions.isEmpty();
    }

    /// Whether the design doesn't do its job, on an assumption or not.
    boolean isFatal() {
        return limit.filter(grade -> !grade.isForHiring()).isPresent();
    }

    Fact fact() {
        return new Fact(name, value, (text + " " + String.join(" ", assumptions)).strip(), isAssumed());
    }

    Optional<Ceiling> ceiling() {
        return isAssumed() ? Optional.empty() : limit.map(grade -> new Ceiling(grade, failure.orElse(text)));
    }
}
