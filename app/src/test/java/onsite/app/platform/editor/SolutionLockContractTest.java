package onsite.app.platform.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ContractType;
import onsite.app.ExerciseContract;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every exercise type hides its solution until it's earned or revealed, and locks it during a mock round.
@Tag("slow")
final class SolutionLockContractTest extends ExerciseContract {
    private static final String LOCKED = "You can read the solution when your mock round is over.";
    private static final String SOLVED = "Solved</span>";

    @ParameterizedTest
    @EnumSource
    void revealingOpensTheSolutionExceptDuringARound(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        assertHidden(type, exercise);

        post(revealForm(exercise));
        assertOpen(type, exercise);
        assertThat(page(exercise)).doesNotContain(SOLVED);

        SessionId round = startRound(type.round, exercise);
        assertLocked(type, exercise);

        endRound(round);
        assertOpen(type, exercise);
    }

    @ParameterizedTest
    @EnumSource
    void solvingOpensTheSolutionExceptDuringARound(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        submit(firstStage(exercise), Verdict.WRONG_ANSWER);
        assertHidden(type, exercise);

        solve(exercise);
        assertOpen(type, exercise);
        assertThat(page(exercise)).contains(SOLVED);

        // Comparing solutions doesn't spoil the next review.
        reread(page(exercise));
        clock.pass(Duration.ofDays(1));
        solve(exercise);
        assertOpen(type, exercise);
        assertThat(isListedAsDone(exercise)).isTrue();
        assertThat(ratings(exercise)).hasSize(2).doesNotContain(Rating.AGAIN);

        SessionId round = startRound(type.round, exercise);
        assertLocked(type, exercise);

        endRound(round);
        assertOpen(type, exercise);
    }

    @ParameterizedTest
    @EnumSource
    void beingAskedInARoundSolvesNothing(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        String staleForm = revealForm(exercise);
        SessionId round = startRound(type.round, exercise);
        assertLocked(type, exercise);

        post(staleForm);
        assertLocked(type, exercise);

        endRound(round);
        assertHidden(type, exercise);
        assertThat(page(exercise)).doesNotContain(SOLVED);
    }

    @ParameterizedTest
    @EnumSource
    void theRevealFormCostsNothingDuringARound(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        String staleForm = revealForm(exercise);
        SessionId round = startRound(type.round, exercise);

        post(staleForm);
        solveIn(round, exercise);

        assertThat(endRound(round)).matches(earned(type));
        assertThat(isListedAsDone(exercise)).isTrue();
        assertThat(ratings(exercise)).isNotEmpty().isSubsetOf(Rating.GOOD, Rating.EASY);
    }

    @ParameterizedTest
    @EnumSource
    void revealingJustBeforeARoundEarnsNoYes(ContractType type) throws Exception {
        ExerciseId exercise = fresh(type);
        String reveal = revealForm(exercise);
        post(reveal);
        clock.pass(Duration.ofMinutes(10));

        SessionId round = startRound(type.round, exercise);
        solveIn(round, exercise);

        assertThat(endRound(round)).matches(copied(type));

        // The page contains the solution, but only its tab reports that somebody reads it.
        clock.pass(Duration.ofHours(1));
        String page = page(exercise);
        assertThat(solveInARound(type, exercise)).matches(earned(type));

        post(reveal);
        assertThat(solveInARound(type, exercise)).matches(copied(type));

        clock.pass(Duration.ofHours(1));
        reread(page);
        assertThat(solveInARound(type, exercise)).matches(copied(type));
    }

    private static String earned(ContractType type) {
        return switch (type) {
            case LEVELS, INTEGRATION -> ".* That's a strong yes\\..*";
            default -> ".* counts as a yes, for the code alone\\..*";
        };
    }

    /// The result after reading the solution.
    private static String copied(ContractType type) {
        return switch (type) {
            case LEVELS, INTEGRATION -> ".* That's a no\\..*";
            default -> ".* counts as a no, for the code alone\\..*";
        };
    }

    private void assertHidden(ContractType type, ExerciseId exercise) throws Exception {
        assertThat(page(exercise)).contains("Show the solution").doesNotContain(type.solution, LOCKED);
    }

    private void assertLocked(ContractType type, ExerciseId exercise) throws Exception {
        assertThat(page(exercise)).contains(LOCKED).doesNotContain(type.solution, "Show the solution");
    }

    private void assertOpen(ContractType type, ExerciseId exercise) throws Exception {
        assertThat(page(exercise)).contains(type.solution).doesNotContain(LOCKED);
    }

    /// Does what the page's script does when somebody opens the Solution tab.
    private void reread(String page) throws Exception {
        assertThat(api.form(first("data-reread=\"([^\"]+)\"", page), Map.of()).statusCode())
                .isEqualTo(204);
    }

    private String revealForm(ExerciseId exercise) throws Exception {
        return first("action=\"([^\"]+)\" data-parts=\"solution-panel\"", page(exercise))
                .replace("&amp;", "&");
    }

    private List<Rating> ratings(ExerciseId exercise) {
        List<PracticeEntry> entries = new ArrayList<>();
        new PracticeEntryLog(server.store().journal())
                .after(0, added -> added.done().ifPresent(entries::add));
        return entries.stream()
                .filter(entry -> entry.exercise().equals(exercise))
                .flatMap(entry -> entry.rating().stream())
                .toList();
    }

    /// A round has its own editor for problems, which records each submission in the round's log.
    private void solveIn(SessionId round, ExerciseId exercise) throws Exception {
        SubmissionId accepted = solve(exercise);
        if (exercise.is(ExerciseId.PROBLEM)) {

            rounds().append(round, new MockEvent.Submitted(0, Optional.of(accepted)), clock.instant());
        } else if (exercise.is("squash")) {
            String cause =
                    "The filter compared the month with the whole date, so I compare the prefix, and a test lists one month.";
            post(address(round) + "/ask", Map.of("item", "0", "text", cause));
        }
    }

    /// Returns the round's result.
    private String solveInARound(ContractType type, ExerciseId exercise) throws Exception {
        SessionId round = startRound(type.round, exercise);
        solveIn(round, exercise);
        return endRound(round);
    }
}
