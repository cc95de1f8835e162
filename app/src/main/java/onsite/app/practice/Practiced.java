package onsite.app.practice;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.store.Done;
import onsite.app.store.ZoneLog.Itinerary;
import onsite.coach.memory.Memory;
import onsite.coach.memory.Rating;
import onsite.coach.memory.Scheduler;
import onsite.exercise.ExerciseId;
import onsite.exercise.Verdict;

/// The candidate's aggregated history with one exercise.
///
/// @param known empty if they never finished it
/// @param asked whether it came up in a mock round that nobody graded
/// @param tries submissions since they last finished it
/// @param verdicts submission counts by verdict code
/// @param recall of a card
record Practiced(
        ExerciseId exercise,
        Optional<Known> known,
        boolean asked,
        int tries,
        Map<String, Integer> verdicts,
        Map<LocalDate, DayOfPractice> days,
        RecallTally recall) {

    /// @param all the exercise's entries, oldest first
    static Practiced of(ExerciseId exercise, List<Horizon.Dated> all, Scheduler scheduler, Itinerary itinerary) {
        Optional<Known> known = Optional.empty();
        boolean asked = false;
        int tries = 0;
        Map<String, Integer> verdicts = new HashMap<>();
        Map<LocalDate, DayOfPractice> days = new HashMap<>();
        var recall = new RecallTally();
        for (Horizon.Dated dated : all) {
            Done done = dated.done();
            LocalDate day = itinerary.dayOf(dated.at());
            Optional<Rating> rating = done.rating();
            if (rating.isPresent()) {
                Optional<Known> before = known;
                if (exercise.is(ExerciseId.CARD)) {
                    before.ifPresent(card -> recall.add(
                            Duration.between(card.at(), dated.at()),
                            rating.get().recalled(),
                            scheduler.retrievability(Optional.of(card.memory()), dated.at())));
                }
                Memory memory = scheduler.review(before.map(Known::memory), rating.get(), dated.at());
                known = Optional.of(new Known(
                        dated.wasAhead() ? memory.dueAtOnce() : memory,
                        done,
                        before.map(Known::times).orElse(0) + 1,
                        before.map(Known::firstDay).orElse(day),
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
        return new Practiced(exercise, known, asked, tries, verdicts, days, recall);
    }
}
