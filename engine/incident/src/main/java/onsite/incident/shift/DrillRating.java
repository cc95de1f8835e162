package onsite.incident.shift;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import onsite.coach.memory.Rating;

/// The inputs to a drill's rating.
///
/// @param fine whether customers were fine in the end
/// @param fixed whether the root cause was gone, too
/// @param named whether the candidate named it
/// @param proven whether they had evidence that points to it
/// @param harmful the number of harmful actions
/// @param wasted the number of actions that did no lasting good, including the harmful ones
/// @param slow whether customers waited for minutes after the candidate had the evidence
/// @param blind if the evidence came only after the fix: the tries up to and including the fix
/// @param lapses what the candidate neglected, as clauses that follow "you"
public record DrillRating(
        boolean fine,
        boolean fixed,
        boolean named,
        boolean proven,
        int harmful,
        int wasted,
        boolean slow,
        int blind,
        List<String> lapses) {

    /// With this many wasted actions, finding the right one was trial and error.
    static final int GUESSING = 3;

    public DrillRating {
        lapses = List.copyOf(lapses);
    }

    /// The time that counts as practice: between a minute and two hours.
    public static Duration practiceTime(int seconds) {
        return Duration.ofSeconds(Math.clamp(seconds, 60, 2 * 3600));
    }

    public boolean isGuessing() {
        return wasted >= GUESSING;
    }

    public Rating level() {
        if (!fine) {
            return Rating.AGAIN;
        }
        if (!fixed || !named || !proven || isGuessing() || harmful + lapses.size() > 1) {
            return Rating.HARD;
        }
        return harmful == 0 && wasted <= 1 && !slow && blind <= 1 && lapses.isEmpty() ? Rating.EASY : Rating.GOOD;
    }

    /// The reason for the level.
    public String reason() {
        return outcome() + lapses.stream().map(lapse -> " You " + lapse + ".").collect(Collectors.joining());
    }

    private String outcome() {
        if (!fine) {
            return "The incident wasn't over when you stopped.";
        }
        if (!fixed) {
            return "The symptoms stopped, but the cause was still there.";
        }
        if (!named) {
            return "You fixed it, but didn't name the whole cause.";
        }
        if (!proven) {
            return "You fixed it and named the cause, but had no evidence that shows it.";
        }
        return repair() + (blind > 0 ? " The evidence came only after the fix." : "");
    }

    private String repair() {
        String done = "You fixed it and named the cause";
        if (harmful > 0 && !isGuessing()) {
            return done + ", but " + (harmful == 1 ? "one" : harmful) + " of your actions did harm.";
        }
        if (slow && wasted <= 1) {
            return done + ", but customers waited for minutes after you had the evidence.";
        }
        if (wasted > 1) {
            return done + ", but " + wasted + " of your actions did no lasting good.";
        }
        String ending = ".";
        if (blind > 1) {
            ending = ", but it took " + blind + " tries.";
        } else if (blind == 0) {
            ending = ", with evidence.";
        }
        return done + ending + (wasted == 1 ? " One of your actions did no lasting good." : "");
    }
}
