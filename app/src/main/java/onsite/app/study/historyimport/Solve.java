package onsite.app.study.historyimport;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import onsite.exercise.Submission;

/// A problem that somebody solved on another site.
///
/// @param code empty unless Onsite can judge it
/// @param whyUnjudged a clause; empty if it has code, or isn't one of our problems
record Solve(
        SolvedProblem problem,
        Mention mention,
        Optional<LocalDate> day,
        Optional<Submission> code,
        String whyUnjudged) {
    /// The last one stands for its problem: the newest that has code.
    static final Comparator<Solve> PREFERENCE = Comparator.comparing(
                    (Solve solve) -> solve.code().isPresent())
            .thenComparingInt(solve -> solve.mention().origin() == Mention.Origin.NEETCODE
                    ? solve.mention().attempt()
                    : 0)
            .thenComparing(solve -> solve.day().orElse(LocalDate.MIN))
            .thenComparingInt(solve -> solve.mention().attempt());
}
