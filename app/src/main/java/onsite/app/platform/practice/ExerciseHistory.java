package onsite.app.platform.practice;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.store.TimeZoneLog.Itinerary;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.ReviewState;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;

/// The candidate's aggregated history with one exercise.
///
/// @param known empty if they never finished it
/// @param asked whether it came up in a mock round that nobody graded
/// @param tries submissions since they last finished it
/// @param verdicts submission counts by verdict code
/// @param recall of a card
/// @param imported the latest entry, if it's from another site
record ExerciseHistory(
        ExerciseId exercise,
        Optional<ExerciseReviewState> known,
        boolean asked,
        int tries,
        Map<String, Integer> verdicts,
        Map<LocalDate, DailyPracticeTotals> days,
        RecallCounter recall,
        Optional<PracticeEntry> imported) {

    /// @param all the exercise's entries, oldest first
    static ExerciseHistory of(
            ExerciseId exercise, List<ClockSkewCorrection.Dated> all, ReviewScheduler scheduler, Itinerary itinerary) {
        Optional<ExerciseReviewState> known = Optional.empty();
        boolean asked = false;
        int tries = 0;
        Map<String, Integer> verdicts = new HashMap<>();
        Map<LocalDate, DailyPracticeTotals> days = new HashMap<>();
        var recall = new RecallCounter();
        Optional<PracticeEntry> imported = Optional.empty();
        boolean hasVerdict = all.stream().anyMatch(dated -> isImportedVerdict(dated.done()));
        for (ClockSkewCorrection.Dated dated : all) {
            PracticeEntry done = dated.done();
            // A verdict replaces the candidate's word. A Judge Error is neither.
            boolean isWord = done.isListed() && !hasVerdict;
            if (done.wasImported() && !isImportedVerdict(done) && !isWord) {
                continue;
            }
            imported = Optional.of(done).filter(PracticeEntry::wasImported);
            LocalDate day = itinerary.dayOf(dated.at());
            Optional<Rating> rating = done.rating();
            if (rating.isPresent()) {
                Optional<ExerciseReviewState> before = known;
                if (exercise.is(ExerciseId.CARD)) {
                    before.ifPresent(card -> recall.add(
                            Duration.between(card.at(), dated.at()),
                            rating.get().recalled(),
                            scheduler.retrievability(Optional.of(card.memory()), dated.at())));
                }
                ReviewState memory =
                        scheduler.review(before.map(ExerciseReviewState::memory), rating.get(), dated.at());
                known = Optional.of(new ExerciseReviewState(
                        dated.wasAhead() ? memory.dueAtOnce() : memory,
                        done,
                        before.map(ExerciseReviewState::times).orElse(0) + 1,
                        before.map(ExerciseReviewState::firstDay).orElse(day),
                        day));
            }
            if (done.wasImported()) {
                tries = rating.isPresent() ? 0 : tries + 1;
            } else if (done.isSubmission()) {
                String verdict = rating.isPresent() ? Verdict.ACCEPTED.code() : done.reason();
                verdicts.merge(verdict, 1, Integer::sum);
                tries = verdict.equals(Verdict.ACCEPTED.code()) ? 0 : tries + 1;
            } else {
                asked |= rating.isEmpty();
            }
            days.merge(day, DailyPracticeTotals.of(done), DailyPracticeTotals::and);
        }
        // The copies are much smaller, and there is one history for each card.
        return new ExerciseHistory(
                exercise, known, asked, tries, Map.copyOf(verdicts), Map.copyOf(days), recall, imported);
    }

    private static boolean isImportedVerdict(PracticeEntry done) {
        return done.wasImported() && !done.isListed() && !done.reason().equals(Verdict.JUDGE_ERROR.code());
    }
}
