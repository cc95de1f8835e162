package onsite.app.platform.store;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import onsite.coach.memory.StudyDay;

/// The time zones that a person has practiced in, so that travel doesn't change past days.
public final class TimeZoneLog {
    /// The time zone that the person was in from then on.
    public static final JournalEntryKind<JournalEntryKind.Text> KIND =
            JournalEntryKind.of("zone", JournalEntryKind.Text.class);

    private final JournalEntries<JournalEntryKind.Text> entries;

    TimeZoneLog(Journal journal) {
        this.entries = journal.entries(KIND);
    }

    /// @param zones by the time of arrival
    /// @param first the zone of everything that's older
    public record Itinerary(NavigableMap<Instant, ZoneId> zones, ZoneId first) {
        /// The [StudyDay] of a past instant, in the person's time zone at that time.
        public LocalDate dayOf(Instant at) {
            Map.Entry<Instant, ZoneId> stay = zones.floorEntry(at);
            return StudyDay.of(at, stay == null ? first : stay.getValue());
        }
    }

    /// @param here the zone to use if none was noted yet
    public Itinerary itinerary(ZoneId here) {
        NavigableMap<Instant, ZoneId> zones = zones();
        return new Itinerary(zones, zones.isEmpty() ? here : zones.firstEntry().getValue());
    }

    /// Writes only if the zone has changed.
    public void note(ZoneId here, Instant now) {
        Map.Entry<Instant, ZoneId> stay = zones().floorEntry(now);
        if (stay == null || !stay.getValue().normalized().equals(here.normalized())) {
            entries.put(now.toEpochMilli() + "/" + here.getId(), new JournalEntryKind.Text(here.getId()), now);
        }
    }

    private NavigableMap<Instant, ZoneId> zones() {
        return entries.cached("zones", () -> {
            NavigableMap<Instant, ZoneId> zones = new TreeMap<>();
            for (JournalEntry<JournalEntryKind.Text> entry : entries.current()) {
                parse(entry.body().text()).ifPresent(zone -> zones.put(entry.at(), zone));
            }
            return Collections.unmodifiableNavigableMap(zones);
        });
    }

    private static Optional<ZoneId> parse(String id) {
        try {
            return Optional.of(ZoneId.of(id));
        } catch (DateTimeException e) { // an export may come from a Java that knows more zones
            return Optional.empty();
        }
    }
}
