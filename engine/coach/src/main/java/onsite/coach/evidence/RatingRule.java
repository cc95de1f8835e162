package onsite.coach.evidence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.coach.memory.Rating;
import onsite.exercise.text.HumanFormat;

/// Derives a spaced repetition rating from an attempt.
///
/// | rating | when |
/// |---|---|
/// | Again | not solved, or solved with the editorial open, or with three hints or more |
/// | Hard | a hint, over 1.5 times the expected time, 3+ submissions, a wrong complexity, or brute force |
/// | Easy | solved at the first submission without hints in half the expected time, and the complexity not wrong |
/// | Good | solved otherwise |
public final class RatingRule {
    private static final int HINTS_THAT_TELL_ALL = 3;
    private static final int SUBMISSIONS_THAT_ARE_FINE = 2;
    private static final double SLOW = 1.5;
    private static final double QUICK = 0.5;
    private static final Pattern NEEDED_HINTS = Pattern.compile("you needed \\d+ hint");
    private static final String READ = "Again: you read the ";

    private RatingRule() {}

    public static RatedAttempt rate(AttemptEvidence evidence) {
        return again(evidence)
                .or(() -> hard(evidence))
                .or(() -> easy(evidence))
                .orElseGet(() -> rated(
                        Rating.GOOD,
                        "Good: you solved it without hints"
                                + evidence.spent()
                                        .map(time -> " in " + minutes(time, evidence))
                                        .orElse("")
                                + "."));
    }

    /// The help that a rating's reason names. The reason is all that's stored of the evidence.
    public static HelpUsed help(String reason) {
        if (reason.startsWith(READ)) {
            return HelpUsed.EDITORIAL;
        }
        return NEEDED_HINTS.matcher(reason).find() ? HelpUsed.HINTS : HelpUsed.NONE;
    }

    private static Optional<RatedAttempt> again(AttemptEvidence evidence) {
        if (!evidence.accepted()) {
            return Optional.of(rated(
                    Rating.AGAIN,
                    "Again: you haven't solved it after " + HumanFormat.count(evidence.submissions(), "submission")
                            + "."));
        }
        if (evidence.editorialOpened()) {
            return Optional.of(rated(Rating.AGAIN, READ + "editorial before solving it."));
        }
        if (evidence.hints() >= HINTS_THAT_TELL_ALL) {
            return Optional.of(rated(Rating.AGAIN, "Again: you needed " + evidence.hints() + " hints."));
        }
        return Optional.empty();
    }

    private static Optional<RatedAttempt> hard(AttemptEvidence evidence) {
        List<String> needed = new ArrayList<>();
        if (evidence.hints() > 0) {
            needed.add(HumanFormat.count(evidence.hints(), "hint"));
        }
        if (evidence.submissions() > SUBMISSIONS_THAT_ARE_FINE) {
            needed.add(evidence.submissions() + " submissions");
        }
        if (evidence.pace().filter(pace -> pace > SLOW).isPresent()) {
            needed.add(evidence.spent().map(time -> minutes(time, evidence)).orElseThrow());
        }
        List<String> reasons = new ArrayList<>();
        if (!needed.isEmpty()) {
            reasons.add("you needed " + HumanFormat.list(needed));
        }
        if (evidence.complexityRight().filter(right -> !right).isPresent()) {
            reasons.add("you stated the wrong complexity");
        }
        if (evidence.bruteForce()) {
            reasons.add("your code is too slow for larger inputs");
        }
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(rated(Rating.HARD, "Hard: " + String.join(", and ", reasons) + "."));
    }

    private static Optional<RatedAttempt> easy(AttemptEvidence evidence) {
        boolean quick = evidence.pace().filter(pace -> pace <= QUICK).isPresent();
        return quick && evidence.submissions() == 1
                ? Optional.of(rated(
                        Rating.EASY,
                        "Easy: you solved it on the first try in "
                                + evidence.spent()
                                        .map(time -> minutes(time, evidence))
                                        .orElseThrow()
                                + "."))
                : Optional.empty();
    }

    private static RatedAttempt rated(Rating rating, String reason) {
        return new RatedAttempt(rating, reason);
    }

    private static String minutes(Duration time, AttemptEvidence evidence) {
        return time.toMinutes() + " minutes (expected: " + evidence.expected().toMinutes() + ")";
    }
}
