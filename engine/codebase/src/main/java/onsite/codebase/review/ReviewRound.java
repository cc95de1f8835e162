package onsite.codebase.review;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.coach.session.Points;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionState;
import onsite.coach.session.TimedEvent;
import onsite.codebase.review.ProgramReview.Outcome;
import onsite.codebase.review.ProgramUnderReview.Flaw;
import onsite.codebase.review.ReviewEvent.Answer;
import onsite.codebase.review.ReviewEvent.Begin;
import onsite.codebase.review.ReviewEvent.End;
import onsite.codebase.review.ReviewEvent.Next;
import onsite.codebase.review.ReviewEvent.Program;
import onsite.codebase.review.ReviewEvent.Repair;
import onsite.codebase.review.ReviewEvent.Try;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;

/// A round of five code reviews, rebuilt from its event log.
public final class ReviewRound implements SessionState {
    /// The number of programs in a round.
    public static final int SIZE = 5;

    private static final int MINUTES_MAX = 30;

    private final List<TimedEvent<ReviewEvent>> events;
    private final List<ProgramReview> reviews = new ArrayList<>();
    private String mockRound = "";
    private int current;
    private boolean ended;

    /// Empty if the events belong to another exercise.
    public static Optional<ReviewRound> of(Slug exercise, List<TimedEvent<ReviewEvent>> events) {
        return events.getFirst().event() instanceof Begin begin && begin.slug().equals(exercise.text())
                ? Optional.of(new ReviewRound(events))
                : Optional.empty();
    }

    private ReviewRound(List<TimedEvent<ReviewEvent>> events) {
        this.events = events;
        Instant shown = events.getFirst().at();
        for (TimedEvent<ReviewEvent> each : events) {
            Duration after = Duration.between(shown, each.at());
            switch (each.event()) {
                case Begin begin -> mockRound = begin.round();
                case Program(ProgramUnderReview program) -> reviews.add(new ProgramReview(program));
                case Try tried -> current().ifPresent(it -> it.tried(tried.run()));
                case Answer answer -> current().ifPresent(it -> it.answered(answer, after));
                case Repair repair -> current().ifPresent(it -> it.repaired(repair));
                case Next _ -> {
                    current++;
                    shown = each.at();
                }
                case End _ -> ended = true;
            }
        }
    }

    @Override
    public String mockRound() {
        return mockRound;
    }

    @Override
    public boolean isOver() {
        return ended || current >= reviews.size();
    }

    /// Programs that were never answered earn nothing. There's no vote before the third answer.
    @Override
    public SessionResult result() {
        int points = Points.MOST * good() / Math.max(SIZE, reviews.size());
        Instant end = events.getLast().at();
        long minutes = Duration.between(events.getFirst().at(), end).toMinutes();
        boolean answeredMost = 2 * answered().size() > reviews.size();
        return new SessionResult(
                points,
                answeredMost ? Optional.of(Points.vote(points, true)) : Optional.empty(),
                headline(),
                rating(),
                "",
                Duration.ofMinutes(Math.clamp(minutes, 1, MINUTES_MAX)),
                end);
    }

    public List<ProgramReview> reviews() {
        return List.copyOf(reviews);
    }

    /// The 0-based index of the current review.
    public int number() {
        return current;
    }

    /// Empty once the round is over.
    public Optional<ProgramReview> current() {
        return isOver() ? Optional.empty() : Optional.of(reviews.get(current));
    }

    public List<ProgramReview> answered() {
        return reviews.stream().filter(it -> it.outcome().isPresent()).toList();
    }

    private long count(Outcome outcome) {
        return reviews.stream()
                .filter(it -> it.outcome().equals(Optional.of(outcome)))
                .count();
    }

    public int good() {
        return (int) (count(Outcome.CAUGHT) + count(Outcome.MERGED));
    }

    private Rating rating() {
        return switch (reviews.size() - good()) {
            case 0 -> Rating.EASY;
            case 1 -> Rating.GOOD;
            case 2 -> Rating.HARD;
            default -> Rating.AGAIN;
        };
    }

    /// The debrief's headline: what went well, and what didn't.
    private List<String> headline() {
        if (answered().isEmpty()) {
            return List.of("You ended before your first review.");
        }
        long flawed = answered().size() - count(Outcome.MERGED) - count(Outcome.ACCUSED);
        List<String> lines = new ArrayList<>();
        if (count(Outcome.CAUGHT) > 0) {
            lines.add(describeCaught(count(Outcome.CAUGHT), flawed));
        }
        long slow = missed(Flaw.SLOW);
        long wrong = missed(Flaw.WRONG);
        if (wrong + slow > 0) {
            String kind = "flawed";
            if (slow == 0) {
                kind = "wrong";
            } else if (wrong == 0) {
                kind = "slow";
            }
            lines.add(HumanFormat.capitalize(programs(wrong + slow, kind)) + " got past you.");
        } else if (count(Outcome.ACCUSED) > 0) {
            lines.add("You sent back " + programs(count(Outcome.ACCUSED), "correct") + ".");
        } else if (count(Outcome.UNPROVEN) > 0) {
            lines.add("You suspected more than you could prove.");
        }
        return lines.isEmpty() ? List.of("You merged the correct programs.") : lines;
    }

    private static String describeCaught(long caught, long flawed) {
        if (caught != flawed) {
            return "You caught %d of %d flaws.".formatted(caught, flawed);
        }
        return flawed == 1 ? "You caught the one flaw." : "You caught every flaw.";
    }

    private static String programs(long count, String kind) {
        return count == 1 ? "a " + kind + " program" : count + " " + kind + " programs";
    }

    private long missed(Flaw flaw) {
        return reviews.stream()
                .filter(it -> it.program().flaw() == flaw)
                .filter(it -> it.outcome().equals(Optional.of(Outcome.MISSED)))
                .count();
    }
}
