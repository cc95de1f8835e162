package onsite.migrations.reviews;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.coach.session.Points;
import onsite.coach.session.SessionScore;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.reviews.OldProgramReview.Outcome;

/// Scores a finished review. Before format 227, its page computed the score.
///
/// @param programs how many the review had
record OldReviewScore(List<OldProgramReview> answered, int programs) {
    private static final int USUAL_PROGRAMS = 5;

    /// Programs that were never answered earn nothing. There's no vote unless most were answered.
    SessionScore score(boolean isMockRound) {
        int good = count(Outcome.CAUGHT) + count(Outcome.MERGED);
        int points = Points.MOST * good / Math.max(USUAL_PROGRAMS, programs);
        var vote = Optional.of(Points.vote(points, true)).filter(_ -> 2 * answered.size() > programs);
        String total = isMockRound ? Points.words(points, vote) : good + " of " + programs + " right";
        var rows = answered.stream().map(OldProgramReview::row).toList();
        return new SessionScore(points, vote, headline(), Optional.empty(), total, "", rows);
    }

    private int count(Outcome outcome) {
        return (int) answered.stream().filter(it -> it.outcome() == outcome).count();
    }

    private List<String> headline() {
        if (answered.isEmpty()) {
            return List.of("You ended before your first review.");
        }
        int caught = count(Outcome.CAUGHT);
        int flawed = answered.size() - count(Outcome.MERGED) - count(Outcome.ACCUSED);
        List<String> lines = new ArrayList<>();
        if (caught > 0 && caught < flawed) {
            lines.add("You caught %d of %d flaws.".formatted(caught, flawed));
        } else if (caught > 0) {
            lines.add(flawed == 1 ? "You caught the one flaw." : "You caught every flaw.");
        }
        List<String> missed = answered.stream()
                .filter(it -> it.outcome() == Outcome.MISSED)
                .map(OldProgramReview::flaw)
                .toList();
        if (!missed.isEmpty()) {
            String kind = missed.stream().distinct().count() == 1 ? missed.getFirst() : "flawed";
            lines.add(HumanFormat.capitalize(programs(missed.size(), kind)) + " got past you.");
        } else if (count(Outcome.ACCUSED) > 0) {
            lines.add("You sent back " + programs(count(Outcome.ACCUSED), "correct") + ".");
        } else if (count(Outcome.UNPROVEN) > 0) {
            lines.add("You suspected more than you could prove.");
        }
        return lines.isEmpty() ? List.of("You merged the correct programs.") : lines;
    }

    private static String programs(int count, String kind) {
        return count == 1 ? "a " + kind + " program" : count + " " + kind + " programs";
    }
}
