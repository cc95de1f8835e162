package onsite.app.study.cards;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.coach.memory.LearningPhase;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.ReviewState;
import onsite.coach.memory.StudyDay;
import onsite.exercise.ExerciseId;
import org.jdbi.v3.core.Handle;

/// Exports every card's review history, so that Anki continues the schedule where Onsite left off.
///
/// @param cards each card's reviews, oldest first, keyed by note guid
/// @param zone the time zone for day boundaries
record AnkiHistoryExport(Map<String, List<Review>> cards, ZoneId zone) {
    /// Anki's ease factor for new cards, in thousandths. FSRS has none.
    private static final int FACTOR = 2500;

    /// @param before empty for the first review
    record Review(PracticeEntry done, Rating rating, Optional<ReviewState> before, ReviewState after) {
        private LearningPhase phase() {
            return before.map(ReviewState::phase).orElse(LearningPhase.LEARNING);
        }
    }

    static AnkiHistoryExport of(PracticeEntryLog log, ReviewScheduler scheduler, ZoneId zone) {
        Map<String, PracticeEntryLog.Added> latest = new HashMap<>();
        log.after(
                0,
                added -> latest.merge(
                        added.cause(), added, (old, next) -> old.at().isAfter(next.at()) ? old : next));
        Map<String, List<Review>> cards = new HashMap<>();
        latest.values().stream()
                .flatMap(added -> added.done().stream())
                .filter(done ->
                        done.exercise().is(ExerciseId.CARD) && done.rating().isPresent())
                .sorted(Comparator.comparing(PracticeEntry::at))
                .forEach(done -> {
                    List<Review> reviews =
                            cards.computeIfAbsent(done.exercise().slug().text(), _ -> new ArrayList<>());
                    Optional<ReviewState> before = reviews.isEmpty()
                            ? Optional.empty()
                            : Optional.of(reviews.getLast().after());
                    Rating rating = done.rating().orElseThrow();
                    reviews.add(new Review(done, rating, before, scheduler.review(before, rating, done.at())));
                });
        return new AnkiHistoryExport(cards, zone);
    }

    /// Writes a card's reviews and schedule to an Anki collection. Leaves a new card unchanged.
    ///
    /// @param created the collection's creation time, from which Anki counts days
    void write(Handle handle, String guid, long card, Instant created) {
        List<Review> reviews = cards.getOrDefault(guid, List.of());
        if (reviews.isEmpty()) {
            return;
        }
        for (Review review : reviews) {
            long id = review.done().at().toEpochMilli();
            while (handle.select("select 1 from revlog where id = ?", id)
                    .mapTo(Integer.class)
                    .findOne()
                    .isPresent()) {
                id++;
            }
            handle.execute(
                    "insert into revlog values (?, ?, -1, ?, ?, ?, ?, ?, ?)",
                    id,
                    card,
                    review.rating().number(),
                    interval(review.after()),
                    review.before().map(AnkiHistoryExport::interval).orElse(0L),
                    FACTOR,
                    review.done().spent().toMillis(),
                    switch (review.phase()) {
                        case LEARNING -> 0;
                        case REVIEW -> 1;
                        case RELEARNING -> 2;
                    });
        }
        writeSchedule(handle, reviews, card, created);
    }

    private void writeSchedule(Handle handle, List<Review> reviews, long card, Instant created) {
        ReviewState memory = reviews.getLast().after();
        int type = switch (memory.phase()) {
            case LEARNING -> 1;
            case REVIEW -> 2;
            case RELEARNING -> 3;
        };
        // A card in review is due some days after the collection's creation, and any other at a timestamp.
        boolean inDays = memory.phase() == LearningPhase.REVIEW;
        int queue = inDays ? 2 : 1;
        int stepsLeft = inDays ? 0 : 1;
        long days = memory.interval().toDays();
        LocalDate dueDay = StudyDay.of(memory.lastReview(), zone).plusDays(days);
        long due = inDays
                ? ChronoUnit.DAYS.between(LocalDate.ofInstant(created, zone), dueDay)
                : memory.due().getEpochSecond();
        long interval = memory.phase() == LearningPhase.LEARNING ? 0 : Math.max(1, days);
        long lapses = reviews.stream()
                .filter(each ->
                        each.phase() == LearningPhase.REVIEW && !each.rating().recalled())
                .count();
        String data = String.format(
                Locale.ROOT,
                "{\"s\":%.4f,\"d\":%.3f}",
                memory.state().stability(),
                memory.state().difficulty());
        String update = "update cards set type = ?, queue = ?, due = ?, ivl = ?, factor = ?, reps = ?, lapses = ?,"
                + " left = ?, data = ? where id = ?";
        handle.execute(update, type, queue, due, interval, FACTOR, reviews.size(), lapses, stepsLeft, data, card);
    }

    /// Anki's interval encoding: days if positive, seconds if negative.
    private static long interval(ReviewState memory) {
        return memory.interval().toDays() > 0
                ? memory.interval().toDays()
                : -memory.interval().toSeconds();
    }
}
