package onsite.app.practice;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.store.PracticeEntry;
import onsite.app.store.TimeZoneLog.Itinerary;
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
record ExerciseHistory(
        ExerciseId exercise,
        Optional<LearnedExercise> known,
        boolean asked,
        int tries,
        Map<String, Integer> verdicts,
        Map<LocalDate, DayOfPractice> days,
        RecallTally recall) {

    /// @param all the exercise's entries, oldest first
    static ExerciseHistory of(
            ExerciseId exercise, List<ClockSkewCorrection.Dated> all, ReviewScheduler scheduler, Itinerary itinerary) {
        Optional<LearnedExercise> known = Optional.empty();
        boolean asked = false;
        int tries = 0;
        Map<String, Integer> verdicts = new HashMap<>();
        Map<LocalDate, DayOfPractice> days = new HashMap<>();
        var recall = new RecallTally();
        for (ClockSkewCorrection.Dated dated : all) {
            PracticeEntry done = dated.done();
            LocalDate day = itinerary.dayOf(dated.at());
            Optional<Rating> rating = done.rating();
            if (rating.isPresent()) {
                Optional<LearnedExercise> before = known;
                if (exercise.is(ExerciseId.CARD)) {
                    before.ifPresent(card -> recall.add(
                            Duration.between(card.at(), dated.at()),
                            rating.get().recalled(),
                            scheduler.retrievability(Optional.of(card.memory()), dated.at())));
                }
                ReviewState memory = scheduler.review(before.map(LearnedExercise::memory), rating.get(), dated.at());
                known = Optional.of(new LearnedExercise(
                        dated.wasAhead() ? memory.dueAtOnce() : memory,
                        done,
                        before.map(LearnedExercise::times).orElse(0) + 1,
                        before.map(LearnedExercise::firstDay).orElse(day),
                        day));
            }
            if (done.isSubmission()) {
                String verdict = rating.isPresent() ? Verdict.ACCEPTED.code() : done.reason();
                verdicts.merge(verdict, 1, Integer::sum);
                tries = verdict.equals(Verdict.ACCEPTED.code()) ? 0 : tries + 1;
            } else {
                asked |= rating.isEmpty();
            }
            days.merge(day, DayOfPractice.of(done), DayOfPractice::and);
        }
        return new ExerciseHistory(exercise, known, asked, tries, verdicts, days, recall);
    }
}
