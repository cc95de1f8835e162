package onsite.app.platform.practice;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import onsite.app.platform.cards.CardCounts;
import onsite.app.platform.store.SingleEntryCache;
import onsite.catalog.Decks;
import onsite.coach.memory.StudyDay;
import org.jspecify.annotations.Nullable;

/// Keeps one person's [ReviewIndex], and their queue until the journal changes, something becomes due, or the day
/// ends. Thread-safe.
final class ReviewQueueCache {
    private final ZoneId zone;
    private final SingleEntryCache<ReviewIndex> indexes = new SingleEntryCache<>();
    private @Nullable Latest latest;

    /// @param until exclusive
    private record Latest(List<Object> key, Instant from, Instant until, DueCardQueue queue) {
        boolean holdsAt(Instant now) {
            return !now.isBefore(from) && now.isBefore(until);
        }
    }

    ReviewQueueCache(ZoneId zone) {
        this.zone = zone;
    }

    synchronized DueCardQueue queue(PracticeSnapshot snapshot, Decks decks, PracticeHistory practice, Instant now) {
        ReviewIndex index = index(snapshot, decks);
        List<Object> key =
                List.of(index, SingleEntryCache.identity(snapshot), practice.newest(), StudyDay.of(now, zone));
        if (latest == null || !latest.key().equals(key) || !latest.holdsAt(now)) {
            DueCardQueue queue = DueCardQueue.read(index, practice, now);
            Instant nextCard = queue.later().orElse(Instant.MAX);
            Instant until =
                    index.nextExerciseAfter(now).filter(nextCard::isAfter).orElse(nextCard);
            latest = new Latest(key, now, until, queue);
        }
        return latest.queue();
    }

    synchronized CardCounts counts(PracticeSnapshot snapshot, Decks decks) {
        return index(snapshot, decks).counts();
    }

    private ReviewIndex index(PracticeSnapshot snapshot, Decks decks) {
        ReviewIndex index = indexes.of(decks, _ -> new ReviewIndex(decks, zone));
        index.update(snapshot);
        return index;
    }
}
