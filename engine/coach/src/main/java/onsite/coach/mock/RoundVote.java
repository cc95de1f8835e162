package onsite.coach.mock;

import java.util.Optional;
import onsite.coach.mock.MockLoop.LoopRound;
import onsite.exercise.interview.Grade;

/// A round's vote in the hiring committee.
///
/// @param grade empty until the round is graded
public record RoundVote(LoopRound round, Optional<Grade> grade) {

    boolean is(Grade wanted) {
        return grade.filter(g -> g == wanted).isPresent();
    }

    boolean isForHiring() {
        return grade.filter(Grade::isForHiring).isPresent();
    }

    boolean isAgainst() {
        return grade.filter(g -> !g.isForHiring()).isPresent();
    }
}
