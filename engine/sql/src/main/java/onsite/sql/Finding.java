package onsite.sql;

import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;

/// What a [Trial] found out about a submission.
///
/// @param passed how many cases came before the one that failed
/// @param size of the counterexample, in rows or statements; 0 if there is none
/// @param error where the submission is malformed
record Finding(
        Verdict verdict,
        int passed,
        String sentence,
        List<Exhibit> exhibits,
        int size,
        Optional<CompilerMessage> error) {

    static Finding of(Verdict verdict, int passed, String sentence, List<Exhibit> exhibits) {
        return new Finding(verdict, passed, sentence, exhibits, 0, Optional.empty());
    }

    static Finding wrong(int passed, String sentence, List<Exhibit> exhibits, int size) {
        return new Finding(Verdict.WRONG_ANSWER, passed, sentence, exhibits, size, Optional.empty());
    }

    static Finding malformed(CompilerMessage error) {
        return new Finding(Verdict.COMPILE_ERROR, 0, error.message(), List.of(), 0, Optional.of(error));
    }

    boolean isAccepted() {
        return verdict == Verdict.ACCEPTED;
    }
}
