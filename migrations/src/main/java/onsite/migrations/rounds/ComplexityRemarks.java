package onsite.migrations.rounds;

import java.util.Optional;
import onsite.coach.mock.BigO;
import onsite.coach.mock.StatedCost;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.migrations.rounds.CodingEvidence.Attempt;

/// Words a scorecard's remarks on the complexity of accepted code.
///
/// The judge can't tell a sort from a heap of size k. So where it doesn't measure the bound itself, a remark keeps
/// three things apart: what the candidate said, how their code grew on the tests, and what our solution takes.
record ComplexityRemarks(TargetComplexity goal, Attempt code) {
    String onCode() {
        boolean fast = growth().compareTo(goal.total()) <= 0;
        Optional<Bound> bound = goal.unmeasuredBound();
        String best = bound.map(Bound::describeTime).orElse(goal.words(goal.total()));
        if (fast && code.isSlow()) {
            return "It's too slow for larger inputs. Aim for " + best + ".";
        }
        if (code.measured().isEmpty()) {
            return "Its complexity couldn't be measured, so you get the points.";
        }
        if (fast && growth() == ComplexityClass.EXPONENTIAL) {
            return "Onsite can't tell which of two exponential solutions is better, so you get the points." + ourTime();
        }
        if (bound.isPresent()) {
            return (fast ? "As expected, its time " : "Its time ") + goal.grows(growth()) + "." + ourTime();
        }
        return "It takes " + goal.words(growth()) + (fast ? ", as it should." : ", and " + best + " is possible.");
    }

    String onRightClaim(StatedCost time, Optional<StatedCost> space) {
        if (isInMeasuredTerms(time)) {
            boolean both = space.map(this::isSpaceOfCode).orElse(true);
            ComplexityClass said = goal.perCall() && !isSlowButUnmeasured() ? growth() : time.growth();
            return "You got the %s right before the verdict: %s."
                            .formatted(both ? "complexity" : "time", goal.words(said))
                    + space.filter(each -> !each.isPlain())
                            .map(each -> " For space, you said " + each.quoted() + ".")
                            .orElse("");
        }
        String said = "Before the verdict, you said " + quote(time)
                + space.map(each -> " and " + each.quoted() + " space").orElse("") + ".";
        return goal.bound().filter(bound -> bound.isTime(time.words())).isPresent()
                ? said + " That's our solution's time, and the tests don't rule it out for your code."
                : said + " That gets the points." + ourTime();
    }

    String onWrongTime(StatedCost time) {
        boolean isKnown = isSlowButUnmeasured() || code.measured().isPresent();
        if (isInMeasuredTerms(time)) {
            return "You said " + time.quoted() + (isKnown ? ". Your code takes " : ". We expect ")
                    + (isSlowButUnmeasured() ? "more than " : "") + goal.words(growth()) + ".";
        }
        String said = "You said " + quote(time) + ".";
        if (isSlowButUnmeasured()) {
            return said + " Your code is too slow for that.";
        }
        return isKnown ? said + " Your code's time " + goal.grows(growth()) + "." : said + ourTime();
    }

    String onUnderstatedSpace(StatedCost space) {
        ComplexityClass needed = code.space().orElseThrow();
        Optional<Bound> bound = goal.bound()
                .filter(it -> !it.hasSpace(needed) || goal.unmeasuredBound().isPresent());
        if (bound.isEmpty()) {
            return "You got the time right, but you said %s space. It takes %s."
                    .formatted(space.quoted(), BigO.of(needed));
        }
        return "You said %s space, but the memory %s. Our solution takes %s."
                .formatted(space.quoted(), goal.grows(needed), bound.get().describeSpace());
    }

    /// Other words than the class only count if the judge measures the bound's space itself.
    private boolean isSpaceOfCode(StatedCost space) {
        boolean isBound = goal.bound()
                .filter(bound -> bound.hasSpace(space.growth()) && bound.isSpace(space.words()))
                .isPresent();
        return code.space().equals(Optional.of(space.growth())) && (space.isPlain() || isBound);
    }

    private boolean isInMeasuredTerms(StatedCost time) {
        return time.isPlain() && goal.unmeasuredBound().isEmpty();
    }

    private String quote(StatedCost time) {
        boolean isLoose = time.isPlain() && goal.isLooselyExponential(time.growth());
        return (isLoose ? "exponential" : time.quoted()) + " time";
    }

    /// A sentence with a leading space; empty without a bound.
    private String ourTime() {
        return goal.bound()
                .map(bound -> " Our solution takes " + bound.describeTime() + ".")
                .orElse("");
    }

    private ComplexityClass growth() {
        return code.growth(goal.total());
    }

    private boolean isSlowButUnmeasured() {
        return code.isSlow() && code.measured().isEmpty();
    }
}
