package onsite.app.exercises.codereview;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.practice.ExerciseRegistry;
import onsite.app.platform.practice.Recommendation;
import onsite.app.platform.rounds.DebriefView;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionResult;
import onsite.codebase.review.ProgramReview;
import onsite.codebase.review.ProgramReview.Outcome;
import onsite.codebase.review.ReviewRound;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.text.HumanFormat;

/// The view model of the debrief after a code review round.
///
/// @param onward the URL at which the mock round continues; empty if there is none
public record ReviewDebrief(
        DebriefView shared, List<Named> reviews, Optional<String> onward, Optional<Recommendation> next) {

    public record Named(String name, ProgramReview review) {}

    public ReviewDebrief {
        reviews = List.copyOf(reviews);
    }

    static ReviewDebrief of(
            ReviewRound round,
            ExerciseInfo exercise,
            ExerciseRegistry all,
            Optional<String> onward,
            Optional<Recommendation> next) {
        List<Named> reviews = round.answered().stream()
                .map(it -> new Named(all.name(it.program().exercise()), it))
                .toList();
        SessionResult result = round.result();
        var shared = new DebriefView(
                exercise.name(),
                result.headline(),
                Optional.empty(),
                round.mockRound().isEmpty()
                        ? round.good() + " of " + round.reviews().size() + " right"
                        : Scorecard.words(result.points(), result.vote()),
                "",
                "",
                reviews.stream().map(ReviewDebrief::row).toList(),
                List.of(new DebriefView.Link("Review five more", ExerciseRegistry.address(exercise.id()), "")));
        return new ReviewDebrief(shared, reviews, onward, next);
    }

    private static ScoreRow row(Named named) {
        ProgramReview review = named.review();
        Outcome outcome = review.outcome().orElseThrow();
        String repair = review.isRepaired()
                ? "\nYour repair changed " + HumanFormat.count(review.changedLines(), "line") + "."
                : "";
        return new ScoreRow(
                named.name(),
                outcome.isGood() ? 1 : 0,
                1,
                outcome.word() + ", " + HumanFormat.clock(review.took()),
                review.truth() + repair);
    }
}
