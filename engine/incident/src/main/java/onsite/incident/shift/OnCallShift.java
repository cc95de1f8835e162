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
import onsite.exercise.KebabCaseEnum;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;

/// The record of an on-call shift: one attempt at a drill with a running shop. Times are seconds since its start.
public final class OnCallShift {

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
    public record CompletedAction(OperatorAction action, int began, int ended) {}

    private final Drill drill;
    private final List<ShiftEvent> entries;
    private final CustomerImpact impact;

    public OnCallShift(Drill drill, List<ShiftEvent> entries) {
        this.drill = drill;
        this.entries = List.copyOf(entries);
        impact = CustomerImpact.parse(
                all(ShiftEvent.Type.SECONDS).stream().map(ShiftEvent::text).collect(Collectors.joining()));
    }

    public Drill drill() {
        return drill;
    }

    public List<ShiftEvent> entries() {
        return entries;
    }

    public CustomerImpact impact() {
        return impact;
    }

    public List<ShiftEvent> all(ShiftEvent.Type type) {
        return entries.stream().filter(entry -> entry.type() == type).toList();
    }

    public Optional<ShiftEvent> last(ShiftEvent.Type type) {
        return all(type).reversed().stream().findFirst();
    }

    public int now() {
        return impact.length();
    }

    public LocalTime time(int second) {
        int start = last(ShiftEvent.Type.READY)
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
        return last(ShiftEvent.Type.READY).isPresent();
    }

    /// Returns when the alert first fired.
    public Optional<Integer> paged() {
        return all(ShiftEvent.Type.PAGE).stream().findFirst().map(ShiftEvent::second);
    }

    /// Returns when the page was acknowledged. Acting or updating customers counts, too.
    public Optional<Integer> acknowledged() {
        return entries.stream()
                .dropWhile(entry -> entry.type() != ShiftEvent.Type.PAGE)
                .filter(entry -> Set.of(
                                ShiftEvent.Type.ACKNOWLEDGE,
                                ShiftEvent.Type.ACTION,
                                ShiftEvent.Type.TELL,
                                ShiftEvent.Type.OVER)
                        .contains(entry.type()))
                .findFirst()
                .map(ShiftEvent::second);
    }

    public Optional<ShiftEvent.Ending> ending() {
        return last(ShiftEvent.Type.END)
                .map(end -> KebabCaseEnum.of(ShiftEvent.Ending.class, end.get("why"))
                        .orElse(ShiftEvent.Ending.INTERRUPTED));
    }

    public List<CompletedAction> completedActions() {
        List<CompletedAction> deeds = new ArrayList<>();
        Optional<ShiftEvent> begun = Optional.empty();
        for (ShiftEvent entry : entries) {
            if (entry.type() == ShiftEvent.Type.ACTION) {
                begun = Optional.of(entry);
            } else if (entry.type() == ShiftEvent.Type.DONE && begun.isPresent()) {
                int began = begun.get().second();
                begun.get().action().ifPresent(action -> deeds.add(new CompletedAction(action, began, entry.second())));
            }
        }
        return deeds;
    }

    /// Returns the action in progress, if any.
    public Optional<ShiftEvent> underway() {
        return latest(ShiftEvent.Type.ACTION, ShiftEvent.Type.DONE, ShiftEvent.Type.REFUSED);
    }

    /// Returns when the candidate declared the incident resolved, unless that turned out to be wrong.
    public Optional<Integer> calledOver() {
        return latest(ShiftEvent.Type.OVER, ShiftEvent.Type.NOT_OVER, ShiftEvent.Type.ACTION)
                .map(ShiftEvent::second);
    }

    /// The last entry of a type, unless one of the others came after it.
    private Optional<ShiftEvent> latest(ShiftEvent.Type type, ShiftEvent.Type... others) {
        return entries.reversed().stream()
                .filter(entry -> entry.type() == type || List.of(others).contains(entry.type()))
                .findFirst()
                .filter(entry -> entry.type() == type);
    }

    /// Returns the evidence that's still pinned, in order.
    public List<ShiftEvent> pins() {
        Map<String, ShiftEvent> pins = new LinkedHashMap<>();
        for (ShiftEvent entry : entries) {
            if (entry.type() == ShiftEvent.Type.PIN) {
                pins.putIfAbsent(entry.get("key"), entry);
            } else if (entry.type() == ShiftEvent.Type.UNPIN) {
                pins.remove(entry.get("key"));
            }
        }
        return List.copyOf(pins.values());
    }

    /// Returns the journey that the alert monitors.
    public UserJourney watched() {
        return drill.scenario().alert().of();
    }

    /// Whether a journey had a significant error rate in the window before `end`.
    boolean isTroubled(UserJourney journey, int end) {
        CustomerImpact.Count count = impact.of(journey, end - WINDOW, end);
        return journey == watched()
                ? count.bad() >= 2
                        && count.percent()
                                >= Math.min(
                                        TROUBLE_PERCENT,
                                        drill.scenario().alert().percent())
                : count.bad() >= 3 && count.percent() >= TROUBLE_PERCENT;
    }

    /// Returns the journeys with a significant error rate in the window before `end`.
    public List<UserJourney> troubled(int end) {
        return Stream.concat(Stream.of(watched()), UserJourney.OF_CUSTOMERS.stream())
                .distinct()
                .filter(journey -> isTroubled(journey, end))
                .toList();
    }

    /// Returns the second after the last significant failure; 0 if there was none.
    public int calmSince() {
        for (int end = now(); end > 0; end--) {
            List<UserJourney> troubled = troubled(end);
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
    public String recently(UserJourney journey) {
        CustomerImpact.Count count = impact.of(journey, now() - WINDOW, now());
        String what = count.bad() == 0
                ? "no " + journey.plural()
                : count.bad() + " of " + count.all() + " " + journey.plural();
        return "In the last " + Math.min(WINDOW, now()) + " seconds, " + what + " "
                + DebriefPhrases.fate(journey, count);
    }
}
