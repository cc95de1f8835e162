package onsite.incident.shift;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Identified;
import onsite.incident.drill.Action;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Journey;

/// The record of an on-call shift: one attempt at a drill with a running shop. Times are seconds since its start.
public final class Shift {

    /// Low enough that candidates have to choose their evidence.
    public static final int PINS_MAX = 5;

    /// The window for measuring an error rate, in seconds.
    static final int WINDOW = 10;

    /// Requests that began before a change can still fail for this long.
    static final int SETTLING = 5;

    private static final int LAST_MINUTE = 60;
    private static final int TROUBLE_PERCENT = 10;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    /// A completed action, with its start and end.
    public record Deed(Action action, int began, int ended) {}

    private final Drill drill;
    private final List<Entry> entries;
    private final Impact impact;

    public Shift(Drill drill, List<Entry> entries) {
        this.drill = drill;
        this.entries = List.copyOf(entries);
        impact = Impact.parse(all(Entry.Type.SECONDS).stream().map(Entry::text).collect(Collectors.joining()));
    }

    public Drill drill() {
        return drill;
    }

    public List<Entry> entries() {
        return entries;
    }

    public Impact impact() {
        return impact;
    }

    public List<Entry> all(Entry.Type type) {
        return entries.stream().filter(entry -> entry.type() == type).toList();
    }

    public Optional<Entry> last(Entry.Type type) {
        return all(type).reversed().stream().findFirst();
    }

    public int now() {
        return impact.length();
    }

    public LocalTime time(int second) {
        int start = last(Entry.Type.READY)
                .flatMap(ready -> ready.number("clock"))
                .orElse(drill.scenario().clock().toSecondOfDay());
        return LocalTime.MIDNIGHT.plusSeconds((long) start + second);
    }

    /// Such as `14:59:55`.
    public String clock(int second) {
        return CLOCK.format(time(second));
    }

    /// Such as `14:59`.
    public String minute(int second) {
        return clock(second).substring(0, 5);
    }

    public boolean isReady() {
        return last(Entry.Type.READY).isPresent();
    }

    /// Returns when the alert first fired.
    public Optional<Integer> paged() {
        return all(Entry.Type.PAGE).stream().findFirst().map(Entry::second);
    }

    /// Returns when the page was acknowledged. Acting or updating customers counts, too.
    public Optional<Integer> acknowledged() {
        return entries.stream()
                .dropWhile(entry -> entry.type() != Entry.Type.PAGE)
                .filter(entry -> Set.of(Entry.Type.ACKNOWLEDGE, Entry.Type.ACTION, Entry.Type.TELL, Entry.Type.OVER)
                        .contains(entry.type()))
                .findFirst()
                .map(Entry::second);
    }

    public Optional<Entry.Ending> ending() {
        return last(Entry.Type.END)
                .map(end -> Identified.of(Entry.Ending.class, end.get("why")).orElse(Entry.Ending.INTERRUPTED));
    }

    public List<Deed> deeds() {
        List<Deed> deeds = new ArrayList<>();
        Optional<Entry> begun = Optional.empty();
        for (Entry entry : entries) {
            if (entry.type() == Entry.Type.ACTION) {
                begun = Optional.of(entry);
            } else if (entry.type() == Entry.Type.DONE && begun.isPresent()) {
                int began = begun.get().second();
                begun.get().action().ifPresent(action -> deeds.add(new Deed(action, began, entry.second())));
            }
        }
        return deeds;
    }

    /// Returns the action in progress, if any.
    public Optional<Entry> underway() {
        return latest(Entry.Type.ACTION, Entry.Type.DONE, Entry.Type.REFUSED);
    }

    /// Returns when the candidate declared the incident resolved, unless that turned out to be wrong.
    public Optional<Integer> calledOver() {
        return latest(Entry.Type.OVER, Entry.Type.NOT_OVER, Entry.Type.ACTION).map(Entry::second);
    }

    /// The last entry of a type, unless one of the others came after it.
    private Optional<Entry> latest(Entry.Type type, Entry.Type... others) {
        return entries.reversed().stream()
                .filter(entry -> entry.type() == type || List.of(others).contains(entry.type()))
                .findFirst()
                .filter(entry -> entry.type() == type);
    }

    /// Returns the evidence that's still pinned, in order.
    public List<Entry> pins() {
        Map<String, Entry> pins = new LinkedHashMap<>();
        for (Entry entry : entries) {
            if (entry.type() == Entry.Type.PIN) {
                pins.putIfAbsent(entry.get("key"), entry);
            } else if (entry.type() == Entry.Type.UNPIN) {
                pins.remove(entry.get("key"));
            }
        }
        return List.copyOf(pins.values());
    }

    /// Returns the journey that the alert monitors.
    public Journey watched() {
        return drill.scenario().alert().of();
    }

    /// Whether a journey had a significant error rate in the window before `end`.
    boolean isTroubled(Journey journey, int end) {
        Impact.Count count = impact.of(journey, end - WINDOW, end);
        return journey == watched()
                ? count.bad() >= 2
                        && count.percent()
                                >= Math.min(
                                        TROUBLE_PERCENT,
                                        drill.scenario().alert().percent())
                : count.bad() >= 3 && count.percent() >= TROUBLE_PERCENT;
    }

    /// Returns the journeys with a significant error rate in the window before `end`.
    public List<Journey> troubled(int end) {
        return Stream.concat(Stream.of(watched()), Journey.OF_CUSTOMERS.stream())
                .distinct()
                .filter(journey -> isTroubled(journey, end))
                .toList();
    }

    /// Returns the second after the last significant failure; 0 if there was none.
    public int calmSince() {
        for (int end = now(); end > 0; end--) {
            List<Journey> troubled = troubled(end);
            if (!troubled.isEmpty()) {
                return IntStream.range(end - WINDOW, end)
                                .filter(at -> troubled.stream()
                                        .anyMatch(
                                                it -> impact.of(it, at, at + 1).bad() > 0))
                                .max()
                                .orElseThrow()
                        + 1;
            }
        }
        return 0;
    }

    /// Returns how many seconds traffic continues after the candidate declares the incident resolved.
    public int lastMinute() {
        return Math.max(LAST_MINUTE, 2 * drill.periodSeconds());
    }

    /// Explains why the incident isn't resolved, once that's clear during the final minute.
    public Optional<String> objection() {
        return calledOver()
                .filter(over -> now() >= over + SETTLING + WINDOW)
                .flatMap(_ -> troubled(now()).stream().findFirst())
                .map(journey -> "It isn't over. " + recently(journey) + ".");
    }

    /// Such as `In the last 10 seconds, 12 of 60 checkouts failed`.
    public String recently(Journey journey) {
        Impact.Count count = impact.of(journey, now() - WINDOW, now());
        String what = count.bad() == 0
                ? "no " + journey.plural()
                : count.bad() + " of " + count.all() + " " + journey.plural();
        return "In the last " + Math.min(WINDOW, now()) + " seconds, " + what + " " + Phrases.fate(journey, count);
    }
}
