package onsite.app.interview.debrief;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.report.SubmissionResultView.Evidence;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.store.StoredSubmission;

/// The smallest known input that a submission failed on, cut to fit a debrief.
///
/// @param address of the submission, whose page shows all that was stored
/// @param isExcerpt whether that page shows more of the input, or values that are too long for here
public record FailedTest(Evidence evidence, String address, boolean isExcerpt) {

    private static final int CHARACTERS_MAX = 300;

    /// Empty if no test failed, as after a compile error.
    static Optional<FailedTest> of(MockUserContext mock, RoundExerciseState item, StoredSubmission run) {
        return mock.app().results().view(run, mock.problem(item)).evidence().stream()
                .min(Comparator.comparingInt(each -> each.input().length()))
                .map(evidence -> of(evidence, "/submissions/" + run.id().text()));
    }

    /// Leaves long outputs out, because their beginnings may look the same.
    private static FailedTest of(Evidence test, String address) {
        boolean inputFits = test.input().length() <= CHARACTERS_MAX;
        boolean outputsFit = Stream.concat(test.expected().stream(), test.actual().stream())
                .allMatch(output -> output.text().length() <= CHARACTERS_MAX);
        if (inputFits && outputsFit) {
            return new FailedTest(test, address, false);
        }
        var excerpt = new Evidence(
                test.id(),
                test.title(),
                inputFits ? test.input() : test.input().substring(0, CHARACTERS_MAX),
                test.whole() && inputFits,
                test.expected().filter(_ -> outputsFit),
                test.actual().filter(_ -> outputsFit),
                "");
        return new FailedTest(excerpt, address, true);
    }
}
