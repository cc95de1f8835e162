package onsite.codebase.change;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.coach.session.Points;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionScore;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.codebase.change.ChangeReview.Outcome;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;

/// A round of three pull requests, rebuilt from its event log.
///
/// Nothing is revealed until it's over. After the last review, it waits if a model or a friend could still confirm a
/// comment.
public final class ChangeRound implements SessionState {
    public static final int SIZE = 3;
    public static final int MINUTES = 30;

    /// For a round without a miss or a false alarm.
    private static final int FLAWLESS = Points.MOST - SIZE * ChangeReview.POINTS;

    private static final int MINUTES_MAX = 60;

    private final List<TimedEvent<ChangeEvent>> events;
    private final List<ChangeReview> reviews = new ArrayList<>();
    private String mockRound = "";
    private boolean ended;

    /// Empty if the events belong to another exercise.
    public static Optional<ChangeRound> of(Slug exercise, List<TimedEvent<ChangeEvent>> events) {
        return events.getFirst().event() instanceof ChangeEvent.Begin begin
                        && begin.slug().equals(exercise.text())
                ? Optional.of(new ChangeRound(events))
                : Optional.empty();
    }

    private ChangeRound(List<TimedEvent<ChangeEvent>> events) {
        this.events = events;
        for (TimedEvent<ChangeEvent> each : events) {
            switch (each.event()) {
                case ChangeEvent.Begin begin -> mockRound = begin.round();
                case ChangeEvent.Change(PullRequest change) -> reviews.add(new ChangeReview(change));
                case ChangeEvent.Comment comment -> current().ifPresent(it -> it.add(comment));
                case ChangeEvent.Withdraw(int comment) -> current().ifPresent(it -> it.withdraw(comment));
                case ChangeEvent.Input input -> current().ifPresent(it -> it.add(input));
                case ChangeEvent.Fix fix -> current().ifPresent(it -> it.add(fix));
                case ChangeEvent.Submit _ -> current().ifPresent(ChangeReview::submit);
                case ChangeEvent.Confirm confirm ->
                    reviews.stream().skip(confirm.change()).findFirst().ifPresent(it -> it.add(confirm));
                case ChangeEvent.End _ -> ended = true;
            }
        }
    }

    @Override
    public String mockRound() {
        return mockRound;
    }

    @Override
    public boolean isOver() {
        return ended || reviews.isEmpty();
    }

    public List<ChangeReview> reviews() {
        return List.copyOf(reviews);
    }

    public List<ChangeReview> submitted() {
        return reviews.stream().filter(ChangeReview::isSubmitted).toList();
    }

    /// The index of the open review.
    public int number() {
        return submitted().size();
    }

    /// Empty after the last review.
    public Optional<ChangeReview> current() {
        return ended ? Optional.empty() : reviews.stream().skip(number()).findFirst();
    }

    /// Whether every review is in, and a comment's words could still earn points.
    public boolean awaitsConfirmation() {
        return !ended
                && current().isEmpty()
                && reviews.stream().anyMatch(each -> !each.unconfirmed().isEmpty());
    }

    private boolean isFlawless() {
        return reviews.size() == SIZE && reviews.stream().allMatch(each -> each.points() == ChangeReview.POINTS);
    }

    /// A review that was never submitted earns nothing. There's no vote before the second.
    @Override
    public SessionResult result() {
        int points = reviews.stream().mapToInt(ChangeReview::points).sum() + (isFlawless() ? FLAWLESS : 0);
        Instant end = events.getLast().at();
        long minutes = Duration.between(events.getFirst().at(), end).toMinutes();
        Grade vote = Points.vote(points, true);
        Rating rating = switch (vote) {
            case STRONG_YES -> Rating.EASY;
            case YES -> Rating.GOOD;
            case NO -> Rating.HARD;
            case STRONG_NO -> Rating.AGAIN;
        };
        return new SessionResult(
                points,
                2 * number() > reviews.size() ? Optional.of(vote) : Optional.empty(),
                headline(),
                rating,
                "",
                Duration.ofMinutes(Math.clamp(minutes, 1, MINUTES_MAX)),
                end);
    }

    private long count(Outcome outcome) {
        return submitted().stream()
                .flatMap(review -> review.change().faults().stream().map(review::outcome))
                .filter(outcome::equals)
                .count();
    }

    private List<String> headline() {
        if (submitted().isEmpty()) {
            return List.of("You ended before your first review.");
        }
        int faults = submitted().stream()
                .mapToInt(each -> each.change().faults().size())
                .sum();
        long caught = count(Outcome.CAUGHT) + count(Outcome.MISPLACED);
        int alarms =
                submitted().stream().mapToInt(each -> each.falseAlarms().size()).sum();
        List<String> lines = new ArrayList<>();
        if (caught > 0) {
            lines.add(
                    caught < faults
                            ? "You caught %d of %d faults.".formatted(caught, faults)
                            : faults == 1 ? "You caught the one fault." : "You caught every fault.");
        }
        if (count(Outcome.MISSED) > 0) {
            lines.add(
                    count(Outcome.MISSED) == 1
                            ? "One fault got past you."
                            : count(Outcome.MISSED) + " faults got past you.");
        } else if (alarms > 0) {
            lines.add("You blocked the merge without proof.");
        } else if (count(Outcome.UNPROVEN) > 0) {
            lines.add("You suspected more than you proved.");
        } else if (count(Outcome.MISPLACED) > 0) {
            lines.add("You showed a fault, but commented on other lines.");
        } else if (number() < reviews.size()) {
            lines.add("You didn't finish every review.");
        }
        return lines.isEmpty() ? List.of("You approved the right changes.") : lines;
    }

    public SessionScore score() {
        SessionResult result = result();
        List<ScoreRow> rows = new ArrayList<>();
        submitted()
                .forEach(each -> rows.add(new ScoreRow(
                        "Pull request " + (rows.size() + 1), each.points(), ChangeReview.POINTS, describe(each))));
        if (!rows.isEmpty()) {
            String measured =
                    isFlawless() ? "You got all three right." : "These points are for getting all three right.";
            rows.add(new ScoreRow("All three", isFlawless() ? FLAWLESS : 0, FLAWLESS, measured));
        }
        Optional<SessionScore.Moment> weakest = submitted().stream()
                .filter(each -> each.points() < ChangeReview.POINTS)
                .min(Comparator.comparingInt(ChangeReview::points))
                .map(each -> new SessionScore.Moment("", describe(each), advice(each)));
        return new SessionScore(
                result.points(),
                result.vote(),
                result.headline(),
                weakest,
                Points.words(result.points(), result.vote()),
                "",
                rows);
    }

    private static String describe(ChangeReview review) {
        String name = "“" + review.change().name() + "”";
        int faults = review.change().faults().size();
        if (faults == 0) {
            return name
                    + (review.blocking().isEmpty()
                            ? " is right, and you approved it."
                            : " is right, but you sent it back.");
        }
        List<String> lines = new ArrayList<>(List.of(name + (faults == 1 ? " has a fault." : " has two faults.")));
        for (PullRequest.Fault fault : review.change().faults()) {
            String outcome = switch (review.outcome(fault)) {
                case CAUGHT -> "You caught this:";
                case MISPLACED -> "Your input shows this, but your comment is on other lines:";
                case UNPROVEN -> "You commented on the lines of this fault, but nothing backs up your comment:";
                case MISSED -> "You missed this:";
            };
            lines.add(outcome + " " + fault.says());
        }
        int alarms = review.falseAlarms().size();
        if (alarms > 0) {
            lines.add("You had " + HumanFormat.count(alarms, "blocking comment")
                    + " without proof, on lines where we know of no fault.");
        }
        return String.join("\n", lines);
    }

    private static String advice(ChangeReview review) {
        List<Outcome> outcomes =
                review.change().faults().stream().map(review::outcome).toList();
        if (outcomes.contains(Outcome.MISSED)) {
            return "Go through the service's rules one at a time, and find the line that keeps each. Then try a repeat, a tie, a boundary and a failure halfway through.";
        }
        if (outcomes.contains(Outcome.MISPLACED)) {
            return "Once you have a failing input, trace it to the line that goes wrong, and comment there.";
        }
        return "Before you block a merge, write down an input that goes wrong. If you can't, ask a question instead.";
    }
}
