package onsite.app.practice;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import onsite.app.store.Done;
import onsite.app.store.Entry;
import onsite.app.store.InterviewLog;
import onsite.app.store.InterviewLog.Help;
import onsite.app.store.InterviewLog.Step;
import onsite.app.store.Journal;
import onsite.app.store.PracticeLog;
import onsite.app.store.PracticeLog.Attempt;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.store.ZoneLog.Itinerary;
import onsite.coach.evidence.Evidence;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.evidence.RatedAttempt;
import onsite.coach.evidence.RatingRule;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Statement;
import onsite.exercise.Verdict;

/// Rates judged submissions, and adds them to what the journal says about practice.
///
/// Only an accepted submission gets a rating, and only the first one of a day.
public final class SubmissionRatings {
    /// People read and think before they submit for the first time on a day.
    private static final Duration BEFORE_THE_FIRST = Duration.ofMinutes(10);

    private final Journal journal;
    private final Function<ExerciseId, Optional<Duration>> expected;
    private final ZoneId zone;
    private volatile long ratedUpTo;

    /// @param expected the time that an exercise takes a candidate who is ready
    /// @param zone where the candidate is now
    public SubmissionRatings(Journal journal, Function<ExerciseId, Optional<Duration>> expected, ZoneId zone) {
        this.journal = journal;
        this.expected = expected;
        this.zone = zone;
    }

    /// Rates the submissions that have no rating yet, and all later ones for the same exercises
    /// again: their ratings depend on what came before.
    public void rate() {
        PracticeLog.Unrated found = journal.practice().unrated(ratedUpTo);
        ratedUpTo = found.rated();
        // A transaction for each, because an import may bring years of submissions.
        for (ExerciseId id :
                found.exercises().stream().map(Stage::whole).distinct().toList()) {
            journal.together(() -> journal.done().add(unrated(id)));
        }
    }

    private List<Done> unrated(ExerciseId exercise) {
        var solving = new Solving(
                expected.apply(exercise).orElse(ExpectedTime.of(Difficulty.MEDIUM)),
                journal.interviews().steps(InterviewLog.name(exercise)));
        List<Done> done = new ArrayList<>();
        for (Attempt attempt : journal.practice().of(Stage.ids(exercise))) {
            boolean changed = !attempt.rated() || !done.isEmpty();
            Duration spent = solving.spent(attempt);
            Optional<Boolean> complexityRight =
                    changed && attempt.stated() ? isComplexityRight(attempt.id()) : Optional.empty();
            Optional<RatedAttempt> rated =
                    solving.evidence(attempt, complexityRight).map(RatingRule::rate);
            if (changed) {
                done.add(new Done(
                        attempt.id().text(),
                        exercise,
                        rated.map(RatedAttempt::rating),
                        rated.map(each -> reason(exercise, each)).orElse(attempt.verdict()),
                        spent,
                        attempt.at()));
            }
        }
        return done;
    }

    private static String reason(ExerciseId exercise, RatedAttempt rated) {
        return Stage.divides(exercise)
                ? rated.reason()
                        .replace(" submissions", " submissions for one stage")
                        .replace("the editorial", "the reference solution")
                : rated.reason();
    }

    private Optional<Boolean> isComplexityRight(SubmissionId id) {
        return journal.history()
                .find(id)
                .flatMap(StoredSubmission::judgement)
                .flatMap(Judgement::complexity)
                .flatMap(complexity -> complexity.statement())
                .map(Statement::outcome)
                .flatMap(outcome -> switch (outcome) {
                    case CONFIRMED -> Optional.of(true);
                    case REFUTED -> Optional.of(false);
                    case NOT_CLEAR -> Optional.empty();
                });
    }

    /// How far the candidate got with an exercise, submission by submission.
    private final class Solving {
        private final Duration expected;
        private final List<Entry<Step>> steps;
        private final Itinerary itinerary = journal.zones().itinerary(zone);

        /// The last submission that got a rating.
        private Instant solvedAt = Instant.EPOCH;

        /// By the id they were submitted under; several if the exercise has stages.
        private final Map<ExerciseId, Integer> submissions = new HashMap<>();

        private final Set<ExerciseId> passed = new HashSet<>();
        private Instant firstAt = Instant.EPOCH;
        private Duration worked = Duration.ZERO;
        private LocalDate day = LocalDate.EPOCH;
        private Instant dayBeganAt = Instant.EPOCH;
        private long minutesToday;

        Solving(Duration expected, List<Entry<Step>> steps) {
            this.expected = expected;
            this.steps = steps;
        }

        /// The time since the previous submission of the same day.
        Duration spent(Attempt attempt) {
            if (!dayOf(attempt.at()).equals(day)) {
                day = dayOf(attempt.at());
                dayBeganAt = attempt.at().minus(BEFORE_THE_FIRST);
                minutesToday = 0;
            }
            long minutes =
                    Math.clamp(Duration.between(dayBeganAt, attempt.at()).toMinutes(), 1, 2 * expected.toMinutes());
            long more = minutes - minutesToday;
            minutesToday = minutes;
            worked = worked.plusMinutes(more);
            return Duration.ofMinutes(more);
        }

        /// Empty unless the submission solves the exercise for the first time on its day.
        Optional<Evidence> evidence(Attempt attempt, Optional<Boolean> complexityRight) {
            if (submissions.isEmpty()) {
                firstAt = attempt.at();
            }
            if (!passed.contains(attempt.exercise())) {
                submissions.merge(attempt.exercise(), 1, Integer::sum);
            }
            if (!attempt.verdict().equals(Verdict.ACCEPTED.code())) {
                return Optional.empty();
            }
            if (Stage.of(attempt.exercise()).isPresent()) {
                passed.add(attempt.exercise());
                return Optional.empty();
            }
            int most = Collections.max(submissions.values());
            boolean first = solvedAt.equals(Instant.EPOCH);
            Optional<Evidence> evidence = Optional.empty();
            if (first || !dayOf(solvedAt).equals(dayOf(attempt.at()))) {
                List<Help> opened = steps.stream()
                        .filter(step -> step.at().isAfter(solvedAt))
                        .filter(step -> !step.at().isAfter(attempt.at()))
                        .map(step -> step.body().kind())
                        .toList();
                evidence = Optional.of(new Evidence(
                        true,
                        most,
                        (int) opened.stream().filter(Help.HINT::equals).count(),
                        opened.contains(Help.EDITORIAL),
                        time(attempt, most),
                        first ? expected : expected.dividedBy(2),
                        complexityRight));
                solvedAt = attempt.at();
            }
            submissions.clear();
            passed.clear();
            worked = Duration.ZERO;
            return evidence;
        }

        /// People may spread several stages over several days, so only the practice counts.
        private Optional<Duration> time(Attempt solved, int submissions) {
            return this.submissions.size() > 1
                    ? Optional.of(worked)
                    : submissions == 1 ? Optional.empty() : Optional.of(Duration.between(firstAt, solved.at()));
        }

        private LocalDate dayOf(Instant at) {
            return itinerary.dayOf(at);
        }
    }
}
