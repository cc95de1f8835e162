package onsite.app.platform.practice;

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
import java.util.stream.Collectors;
import onsite.app.platform.practice.JudgedSubmissionQueries.Attempt;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.HintLog.Help;
import onsite.app.platform.registry.HintLog.Step;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.TimeZoneLog.Itinerary;
import onsite.coach.evidence.AttemptEvidence;
import onsite.coach.evidence.ExpectedTime;
import onsite.coach.evidence.RatedAttempt;
import onsite.coach.evidence.RatingRule;
import onsite.coach.memory.Rating;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Verdict;

/// Derives spaced-repetition ratings from judged submissions, and records them as practice in the journal.
///
/// Only an accepted submission gets a rating, and only the first one of a day. It counts as soon as its verdict
/// is stored. If it states a complexity, it's rated again once that has been measured.
public final class SubmissionRater {
    /// The assumed time for reading and thinking before a day's first submission.
    private static final Duration BEFORE_THE_FIRST = Duration.ofMinutes(10);

    /// A longer time between two submissions is no solving time.
    private static final Duration BREAK = Duration.ofHours(2);

    private final Journal journal;
    private final Function<ExerciseId, Optional<Duration>> expected;
    private final ZoneId zone;
    private volatile long ratedUpTo;

    /// @param expected the time that a well-prepared candidate needs for an exercise
    /// @param zone the candidate's current time zone
    public SubmissionRater(Journal journal, Function<ExerciseId, Optional<Duration>> expected, ZoneId zone) {
        this.journal = journal;
        this.expected = expected;
        this.zone = zone;
    }

    /// Rates the unrated submissions, and re-rates all later ones for the same exercises, because a rating depends
    /// on the earlier ones.
    public void rate() {
        JudgedSubmissionQueries.Unrated found = new JudgedSubmissionQueries(journal).unrated(ratedUpTo);
        ratedUpTo = found.rated();
        // One transaction per exercise, because an import may bring years of submissions.
        for (ExerciseId id :
                found.exercises().stream().map(ExerciseStage::whole).distinct().toList()) {
            rate(id, false);
        }
    }

    /// @param isAll whether to rate the submissions that have a rating, too
    void rate(ExerciseId exercise, boolean isAll) {
        journal.inTransaction(() -> {
            Set<String> disputed = disputed(exercise);
            List<PracticeEntry> entries = unrated(exercise, disputed, isAll);
            new PracticeEntryLog(journal).add(entries);
            entries.stream()
                    .filter(entry -> disputed.contains(entry.cause()))
                    .forEach(entry -> new PracticeEntryLog(journal).takeBack(entry, entry.at()));
        });
    }

    /// The ids of the submissions that failed on a test that the candidate has disputed.
    private Set<String> disputed(ExerciseId exercise) {
        if (!exercise.isPasted()) {
            return Set.of();
        }
        var pasted = new PastedProblems(journal).entries().find(exercise.slug().text());
        if (pasted.isEmpty() || pasted.get().body().disputes().isEmpty()) {
            return Set.of();
        }
        return new JudgedSubmissionQueries(journal)
                .of(List.of(exercise)).stream()
                        .filter(attempt -> journal.history()
                                .find(attempt.id())
                                .flatMap(StoredSubmission::judgement)
                                .filter(pasted.get().body()::disputes)
                                .isPresent())
                        .map(attempt -> attempt.id().text())
                        .collect(Collectors.toSet());
    }

    private List<PracticeEntry> unrated(ExerciseId exercise, Set<String> disputed, boolean isAll) {
        var solving = new Solving(
                expected.apply(exercise).orElse(ExpectedTime.of(Difficulty.MEDIUM)),
                new HintLog(journal).steps(HintLog.name(exercise)));
        List<PracticeEntry> done = new ArrayList<>();
        List<Attempt> attempts = new JudgedSubmissionQueries(journal).of(ExerciseStage.ids(exercise));
        boolean staged =
                attempts.stream().anyMatch(attempt -> !attempt.exercise().equals(exercise));
        for (Attempt attempt : attempts) {
            boolean changed = isAll || !attempt.rated() || !done.isEmpty();
            if (disputed.contains(attempt.id().text())) { // an entry that's taken back marks it as rated
                if (changed) {
                    done.add(new PracticeEntry(
                            attempt.id().text(),
                            exercise,
                            Optional.empty(),
                            attempt.verdict(),
                            Duration.ZERO,
                            attempt.at()));
                }
                continue;
            }
            if (attempt.id().wasImported()) {
                if (changed && attempt.explained()) {
                    done.add(imported(attempt));
                }
                continue;
            }
            Duration spent = solving.spent(attempt);
            Optional<Boolean> complexityRight =
                    changed && attempt.stated() ? isComplexityRight(attempt.id()) : Optional.empty();
            boolean bruteForce = changed && isBruteForce(attempt);
            Optional<RatedAttempt> rated =
                    solving.evidence(attempt, complexityRight, bruteForce).map(RatingRule::rate);
            if (changed) {
                var entry = new PracticeEntry(
                        attempt.id().text(),
                        exercise,
                        rated.map(RatedAttempt::rating),
                        rated.map(each -> reason(staged, each)).orElse(attempt.verdict()),
                        spent,
                        attempt.at());
                done.add(attempt.stated() && !attempt.explained() ? entry.provisional() : entry);
            }
        }
        return done;
    }

    private PracticeEntry imported(Attempt attempt) {
        Optional<Rating> rating =
                attempt.verdict().equals(Verdict.ACCEPTED.code()) ? Optional.of(Rating.GOOD) : Optional.empty();
        String reason = rating.isEmpty()
                ? attempt.verdict()
                : "You solved this on another site, so Onsite doesn't know about hints or time.";
        var entry =
                new PracticeEntry(attempt.id().text(), attempt.exercise(), rating, reason, Duration.ZERO, attempt.at());
        boolean isMisfit = rating.isEmpty()
                && journal.history()
                        .find(attempt.id())
                        .filter(StoredSubmission::isMisfit)
                        .isPresent();
        return isMisfit ? entry.unjudged() : entry;
    }

    private static String reason(boolean staged, RatedAttempt rated) {
        return staged
                ? rated.reason()
                        .replace(" submissions", " submissions for one stage")
                        .replace("the editorial", "the reference solution")
                : rated.reason();
    }

    private boolean isBruteForce(Attempt attempt) {
        return attempt.verdict().equals(Verdict.ACCEPTED.code())
                && journal.history()
                        .find(attempt.id())
                        .flatMap(StoredSubmission::judgement)
                        .flatMap(Judgement::followUp)
                        .filter(Judgement.FollowUp::bruteForce)
                        .isPresent();
    }

    private Optional<Boolean> isComplexityRight(SubmissionId id) {
        return journal.history()
                .find(id)
                .flatMap(StoredSubmission::judgement)
                .flatMap(Judgement::complexity)
                .flatMap(complexity -> complexity.statement())
                .map(ComplexityClaim::outcome)
                .flatMap(outcome -> switch (outcome) {
                    case CONFIRMED -> Optional.of(true);
                    case REFUTED -> Optional.of(false);
                    case NOT_CLEAR -> Optional.empty();
                });
    }

    /// Accumulates the candidate's progress on an exercise, submission by submission.
    private final class Solving {
        private final Duration expected;
        private final List<JournalEntry<Step>> steps;
        private final Itinerary itinerary = journal.zones().itinerary(zone);

        /// The time of the last rated submission.
        private Instant solvedAt = Instant.EPOCH;

        /// Submission counts by submitted id; several ids if the exercise has stages.
        private final Map<ExerciseId, Integer> submissions = new HashMap<>();

        private final Set<ExerciseId> passed = new HashSet<>();
        private Instant previousAt = Instant.EPOCH;

        /// Since the first submission, without breaks.
        private Duration trying = Duration.ZERO;

        private Duration worked = Duration.ZERO;
        private LocalDate day = LocalDate.EPOCH;
        private Instant dayBeganAt = Instant.EPOCH;
        private long minutesToday;

        Solving(Duration expected, List<JournalEntry<Step>> steps) {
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
        Optional<AttemptEvidence> evidence(Attempt attempt, Optional<Boolean> complexityRight, boolean bruteForce) {
            Duration gap = Duration.between(previousAt, attempt.at());
            previousAt = attempt.at();
            if (submissions.isEmpty()) {
                trying = Duration.ZERO;
            } else if (gap.compareTo(BREAK) <= 0) {
                trying = trying.plus(gap);
            }
            if (!passed.contains(attempt.exercise())) {
                submissions.merge(attempt.exercise(), 1, Integer::sum);
            }
            if (!attempt.verdict().equals(Verdict.ACCEPTED.code())) {
                return Optional.empty();
            }
            if (ExerciseStage.of(attempt.exercise()).isPresent()) {
                passed.add(attempt.exercise());
                return Optional.empty();
            }
            int most = Collections.max(submissions.values());
            boolean first = solvedAt.equals(Instant.EPOCH);
            Optional<AttemptEvidence> evidence = Optional.empty();
            if (first || !dayOf(solvedAt).equals(dayOf(attempt.at()))) {
                List<Help> opened = steps.stream()
                        .filter(step -> step.at().isAfter(solvedAt))
                        .filter(step -> !step.at().isAfter(attempt.at()))
                        .map(JournalEntry::body)
                        .filter(step -> !step.equals(HintLog.REREAD))
                        .distinct()
                        .map(Step::kind)
                        .toList();
                evidence = Optional.of(new AttemptEvidence(
                        true,
                        most,
                        (int) opened.stream().filter(Help.HINT::equals).count(),
                        opened.contains(Help.EDITORIAL),
                        time(most),
                        first ? expected : expected.dividedBy(2),
                        complexityRight,
                        bruteForce));
                solvedAt = attempt.at();
            }
            submissions.clear();
            passed.clear();
            worked = Duration.ZERO;
            return evidence;
        }

        /// The solving time. Stages may be spread over several days, so for those only the active time counts.
        private Optional<Duration> time(int submissions) {
            return this.submissions.size() > 1
                    ? Optional.of(worked)
                    : submissions == 1 ? Optional.empty() : Optional.of(trying);
        }

        private LocalDate dayOf(Instant at) {
            return itinerary.dayOf(at);
        }
    }
}
