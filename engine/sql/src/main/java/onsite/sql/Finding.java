package onsite.sql;

import java.util.List;
import onsite.exercise.Verdict;

/// What a [Trial] found out about a submission.
///
/// @param passed how many cases came before the one that failed
/// @param size of the counterexample, in rows or statements; 0 if there is none
record Finding(Verdict verdict, int passed, String sentence, List<Exhibit> exhibits, int size) {
    static Finding accepted(int passed, String sentence, List<Exhibit> exhibits) {
        return new Finding(Verdict.ACCEPTED, passed, sentence, exhibits, 0);
    }

    static Finding wrong(int passed, String sentence, List<Exhibit> exhibits, int size) {
        return new Finding(Verdict.WRONG_ANSWER, passed, sentence, exhibits, size);
    }

    boolean isAccepted() {
        return verdict == Verdict.ACCEPTED;
    }

    /// The exhibit with this title as text; empty if there is none.
    String plain(String title) {
        return exhibits.stream()
                .filter(it -> it.title().equals(title))
                .map(Exhibit::plain)
                .findFirst()
                .orElse("");
    }
}
