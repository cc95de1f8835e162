package onsite.app.exercises.codereview;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.app.platform.context.DebriefParts;
import onsite.app.platform.practice.Recommendation;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.web.Html;
import onsite.coach.session.Points;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionResult;
import onsite.coach.session.SessionScore;
import onsite.codebase.review.ProgramReview;
import onsite.codebase.review.ProgramReview.Outcome;
import onsite.codebase.review.ReviewRound;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.text.HumanFormat;

/// The view model of the debrief after a code review round.
///
/// @param onward the URL at which the mock round continues; empty if there is none
public record ReviewDebrief(
        DebriefView shared,
        List<Named> reviews,
        Optional<String> onward,
        Optional<Recommendation> next,
        Html help,
        Optional<DebriefParts> parts) {

    public record Named(String name, ProgramReview review) {}

    public ReviewDebrief {
        reviews = List.copyOf(reviews);
    }

    static ReviewDebrief of(
            ReviewRound round,
            SessionScore score,
            ExerciseInfo exercise,
            ExerciseRegistry all,
            Optional<String> onward,
            Optional<Recommendation> next) {
        List<Named> reviews = round.answered().stream()
                .map(it -> new Named(all.name(it.program().exercise()), it))
                .toList();
        var shared = DebriefView.of(
                exercise.name(),
                score,
                List.of(new DebriefView.Link("Review five more", ExerciseRegistry.address(exercise.id()), "")));
        return new ReviewDebrief(shared, reviews, onward, next, Html.NONE, Optional.empty());
    }

    /// Adds what a mock round knows: the reading of the candidate's words, and the interviewer's help.
    public ReviewDebrief inRound(DebriefView withWords, Html given, Optional<DebriefParts> advised) {
        return new ReviewDebrief(
                withWords, reviews, onward, advised.map(DebriefParts::next).orElse(next), given, advised);
    }

    static SessionScore scoreOf(ReviewRound round, Function<ExerciseId, String> names) {
        SessionResult result = round.result();
        String total = round.mockRound().isEmpty()
                ? round.good() + " of " + round.reviews().size() + " right"
                : Points.words(result.points(), result.vote());
        List<ScoreRow> rows =
                round.answered().stream().map(review -> row(review, names)).toList();
        return new SessionScore(result.points(), result.vote(), result.headline(), Optional.empty(), total, "", rows);
    }

    private static ScoreRow row(ProgramReview review, Function<ExerciseId, String> names) {
        Outcome outcome = review.outcome().orElseThrow();
        String repair = review.isRepaired()
                ? "\nYour repair changed " + HumanFormat.count(review.changedLines(), "line") + "."
                : "";
        return new ScoreRow(
                names.apply(review.program().exercise()),
                outcome.isGood() ? 1 : 0,
                1,
                outcome.word() + ", " + HumanFormat.clock(review.took()),
                review.truth() + repair);
    }
}
