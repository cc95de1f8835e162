package onsite.incident.shift;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
    private final List<ShiftEvent> events;
    private final CustomerImpact impact;

    /// @param written as its file has it
    public OnCallShift(Drill written, List<ShiftEvent> events) {
        this.events = List.copyOf(events);
        drill = written.drawn(seed().orElse(0));
        impact = CustomerImpact.parse(all(ShiftEvent.Seconds.class).stream()
                .map(ShiftEvent.Seconds::text)
                .collect(Collectors.joining()));
    }

    public Optional<Integer> seed() {
        return all(ShiftEvent.Begin.class).stream().findFirst().flatMap(ShiftEvent.Begin::seed);
    }

    /// As it was drawn for this shift.
    public Drill drill() {
        return drill;
    }

    public List<ShiftEvent> events() {
        return events;
    }

    public CustomerImpact impact() {
        return impact;
    }

    public <T extends ShiftEvent> List<T> all(Class<T> type) {
        return ShiftEvent.all(events, type);
    }

    public <T extends ShiftEvent> Optional<T> last(Class<T> type) {
        return ShiftEvent.last(events, type);
    }

    public int now() {
        return impact.length();
    }

    public LocalTime time(int second) {
        int start = last(ShiftEvent.Ready.class)
                .map(ShiftEvent.Ready::clock)
                .orElse(OptionalInt.empty())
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
        return last(ShiftEvent.Ready.class).isPresent();
    }

    /// Returns when the alert first fired.
    public Optional<Integer> paged() {
        return all(ShiftEvent.Page.class).stream().findFirst().map(ShiftEvent::second);
    }

    /// Returns when the page was acknowledged. Acting or updating customers counts, too.
    public Optional<Integer> acknowledged() {
        return events.stream()
                .dropWhile(event -> !(event instanceof ShiftEvent.Page))
                .filter(event -> event instanceof ShiftEvent.Acknowledge
                        || event instanceof ShiftEvent.Action
                        || event instanceof ShiftEvent.Tell
                        || event instanceof ShiftEvent.Over)
                .findFirst()
                .map(ShiftEvent::second);
    }

    public Optional<ShiftEvent.Ending> ending() {
        return last(ShiftEvent.End.class).map(end -> end.why().orElse(ShiftEvent.Ending.INTERRUPTED));
    }

    public List<CompletedAction> completedActions() {
        List<CompletedAction> completed = new ArrayList<>();
        Optional<ShiftEvent.Action> begun = Optional.empty();
        for (ShiftEvent event : events) {
            if (event instanceof ShiftEvent.Action action) {
                begun = Optional.of(action);
            } else if (event instanceof ShiftEvent.Done && begun.isPresent()) {
                int began = begun.get().second();
                OperatorAction.tryParse(begun.get().command())
                        .ifPresent(action -> completed.add(new CompletedAction(action, began, event.second())));
            }
        }
        return completed;
    }

    /// Returns the action in progress, if any.
    public Optional<ShiftEvent.Action> underway() {
        return latest(ShiftEvent.Action.class, ShiftEvent.Done.class, ShiftEvent.Refused.class);
    }

    /// Returns when the candidate declared the incident resolved, unless that turned out to be wrong.
    public Optional<Integer> declaredOver() {
        return latest(ShiftEvent.Over.class, ShiftEvent.NotOver.class, ShiftEvent.Action.class)
                .map(ShiftEvent::second);
    }

    /// The last event of a type, unless one of the others came after it.
    private <T extends ShiftEvent> Optional<T> latest(Class<T> type, Class<?>... others) {
        return events.reversed().stream()
                .takeWhile(event -> !List.of(others).contains(event.getClass()))
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    /// Returns the evidence that's still pinned, in order.
    public List<ShiftEvent.Pin> pins() {
        Map<String, ShiftEvent.Pin> pins = new LinkedHashMap<>();
        for (ShiftEvent event : events) {
            if (event instanceof ShiftEvent.Pin pin) {
                pins.putIfAbsent(pin.key(), pin);
            } else if (event instanceof ShiftEvent.Unpin unpin) {
                pins.remove(unpin.key());
            }
        }
        return List.copyOf(pins.values());
    }

    /// Whether a pin is a change that has no part in the incident.
    boolean isInnocentChange(ShiftEvent.Pin pin) {
        return pin.isChange()
                && drill.cause().since().stream().noneMatch(id -> pin.key().endsWith(":" + id))
                && drill.signals().stream()
                        .noneMatch(signal ->
                                signal.but().isEmpty() && pin.signals().contains(signal.id()));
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
        return declaredOver()
                .filter(over -> now() >= over + SETTLING + WINDOW)
                .flatMap(_ -> troubled(now()).stream().findFirst())
                .map(journey -> "It isn't over. " + recently(journey) + ".");
    }

    /// Such as `In the last 10 seconds, 12 of 60 checkouts failed`.
    public String recently(UserJourney journey) {
        return recently(journey, now());
    }

    String recently(UserJourney journey, int end) {
        CustomerImpact.Count count = impact.of(journey, end - WINDOW, end);
        String what = count.bad() == 0
                ? "no " + journey.plural()
                : count.bad() + " of " + count.all() + " " + journey.plural();
        return "In the last " + Math.min(WINDOW, end) + " seconds, " + what + " " + DebriefPhrases.fate(journey, count);
    }
}
