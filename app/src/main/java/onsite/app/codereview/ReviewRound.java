package onsite.app.codereview;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.codereview.ProgramReview.Outcome;
import onsite.app.codereview.ReviewProgram.Flaw;
import onsite.app.store.ConversationLog.SessionEvent;
import onsite.app.store.ConversationLog.StoredConversation;
import onsite.app.text.HumanFormat;
import onsite.coach.memory.Rating;
import onsite.coach.mock.Scorecard;
import onsite.exercise.Identified;
import onsite.exercise.interview.Grade;

/// A round of five code reviews, rebuilt from its event log.
public final class ReviewRound {
    /// The field that names a [Step].
    static final String STEP = "do";

    private final StoredConversation talk;
    private final List<ProgramReview> reviews = new ArrayList<>();
    private int current;
    private boolean isOver;
    private Instant latest;

    enum Step implements Identified {
        /// Fields: `slug`, `round`.
        BEGIN,
        /// Has the fields of a [ReviewProgram].
        PROGRAM,
        /// An input that the program handled correctly.
        TRY,
        /// Fields: `claim`, `growth`, `best`, `fix`, and the run that shows the flaw.
        ANSWER,
        REPAIR,
        NEXT,
        END
    }

    ReviewRound(StoredConversation talk) {
        this.talk = talk;
        latest = talk.at();
        Instant shown = talk.at();
        for (SessionEvent said : talk.said()) {
            Map<String, String> fields = said.fields();
            Step step = Identified.of(Step.class, fields.getOrDefault(STEP, "")).orElse(Step.BEGIN);
            Duration after = Duration.between(shown, said.at());
            switch (step) {
                case BEGIN -> {}
                case PROGRAM -> ReviewProgram.of(fields).map(ProgramReview::new).ifPresent(reviews::add);
                case TRY -> current().ifPresent(it -> it.tried(fields));
                case ANSWER -> current().ifPresent(it -> it.answered(fields, after));
                case REPAIR -> current().ifPresent(it -> it.repaired(fields));
                case NEXT -> {
                    current++;
                    shown = said.at();
                }
                case END -> isOver = true;
            }
            latest = said.at();
        }
    }

    StoredConversation talk() {
        return talk;
    }

    String begun(String field) {
        return talk.said().getFirst().fields().getOrDefault(field, "");
    }

    public String address() {
        return "/" + CodeReviewFeature.KIND + "/" + begun("slug") + "/"
                + talk.id().text();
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
        return isOver || current >= reviews.size() ? Optional.empty() : Optional.of(reviews.get(current));
    }

    Duration used() {
        return Duration.between(talk.at(), latest);
    }

    List<ProgramReview> answered() {
        return reviews.stream().filter(it -> it.outcome().isPresent()).toList();
    }

    private long count(Outcome outcome) {
        return reviews.stream()
                .filter(it -> it.outcome().equals(Optional.of(outcome)))
                .count();
    }

    int good() {
        return (int) (count(Outcome.CAUGHT) + count(Outcome.MERGED));
    }

    /// Programs that were never answered earn nothing.
    int points() {
        return Scorecard.MOST * good() / Math.max(ReviewProgramPool.ROUND, reviews.size());
    }

    /// The hiring vote. Empty if the candidate ended the round before the third answer.
    Optional<Grade> vote() {
        return Optional.of(Scorecard.vote(points(), true))
                .filter(_ -> 2 * answered().size() > reviews.size());
    }

    Rating rating() {
        return switch (reviews.size() - good()) {
            case 0 -> Rating.EASY;
            case 1 -> Rating.GOOD;
            case 2 -> Rating.HARD;
            default -> Rating.AGAIN;
        };
    }

    /// The debrief's headline: what went well, and what didn't.
    List<String> headline() {
        if (answered().isEmpty()) {
            return List.of("You ended before your first review.");
        }
        long flawed = answered().size() - count(Outcome.MERGED) - count(Outcome.ACCUSED);
        List<String> lines = new ArrayList<>();
        if (count(Outcome.CAUGHT) > 0) {
            lines.add(
                    count(Outcome.CAUGHT) == flawed
                            ? flawed == 1 ? "You caught the one flaw." : "You caught every flaw."
                            : "You caught %d of %d flaws.".formatted(count(Outcome.CAUGHT), flawed));
        }
        long slow = missed(Flaw.SLOW);
        long wrong = missed(Flaw.WRONG);
        if (wrong + slow > 0) {
            String kind = slow == 0 ? "wrong" : wrong == 0 ? "slow" : "flawed";
            lines.add(HumanFormat.capitalize(programs(wrong + slow, kind)) + " got past you.");
        } else if (count(Outcome.ACCUSED) > 0) {
            lines.add("You sent back " + programs(count(Outcome.ACCUSED), "correct") + ".");
        } else if (count(Outcome.UNPROVEN) > 0) {
            lines.add("You suspected more than you could prove.");
        }
        return lines.isEmpty() ? List.of("You merged the correct programs.") : lines;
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
