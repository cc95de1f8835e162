package onsite.incident.shift;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.RootCause;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ShopException;

/// Operates a running shop, and records the events that the app would. For one thread.
final class ShiftRecorder {
    private final Drill drill;
    private final LiveShop shop;
    private final List<ShiftEvent> events = new ArrayList<>();
    private int stored;
    private int pages;

    /// @param drill as the seed drew it
    ShiftRecorder(Drill drill, int seed, LiveShop shop) {
        this.drill = drill;
        this.shop = shop;
        events.add(new ShiftEvent.Begin(0, "drill:" + drill.slug().text(), Optional.empty(), Optional.of(seed)));
        add(second -> new ShiftEvent.Ready(second, OptionalInt.of(shop.clock(0).toSecondOfDay())));
    }

    void add(IntFunction<ShiftEvent> at) {
        List<PerSecondTraffic> all = shop.seconds();
        if (all.size() > stored) {
            events.add(new ShiftEvent.Seconds(all.size(), CustomerImpact.text(all.subList(stored, all.size()))));
            stored = all.size();
        }
        events.add(at.apply(stored));
    }

    /// Returns whether the condition came true within this many seconds.
    boolean await(int seconds, BooleanSupplier condition) throws InterruptedException {
        int end = shop.now() + seconds;
        while (true) {
            List<AlertRule.Page> rung = shop.pages();
            for (AlertRule.Page page : rung.subList(pages, rung.size())) {
                add(second -> new ShiftEvent.Page(second, page.sentence()));
            }
            pages = rung.size();
            if (condition.getAsBoolean()) {
                return true;
            }
            if (shop.now() >= end) {
                return false;
            }
            shop.awaitSecond(shop.now() + 1);
        }
    }

    void watch(int seconds) throws InterruptedException {
        await(seconds, () -> false);
    }

    boolean isPaged() {
        return pages > 0;
    }

    /// Returns whether the shop accepted the action.
    boolean act(OperatorAction action) throws InterruptedException {
        add(second -> new ShiftEvent.Action(second, action));
        try {
            String reply = shop.act(action);
            add(second -> new ShiftEvent.Done(second, Optional.of(reply)));
            return true;
        } catch (ShopException e) {
            if (e.reason() != ShopException.Reason.REFUSED) {
                throw e;
            }
            add(second -> new ShiftEvent.Refused(second, e.sentence()));
            return false;
        }
    }

    void pin(Evidence evidence) {
        List<IncidentSignal> signals = drill.signals().stream()
                .filter(signal -> signal.isShownBy(evidence))
                .toList();
        OptionalInt visible = signals.stream()
                .filter(IncidentSignal::decides)
                .flatMap(signal -> signal.when().stream())
                .filter(clue -> clue.foundIn(evidence).isPresent())
                .flatMap(clue -> shop.sighting(clue).stream())
                .mapToInt(LiveShop.Sighting::second)
                .min();
        OptionalInt first = shop.telemetry().logs().stream()
                .filter(group -> group.evidence().key().equals(evidence.key()))
                .mapToInt(group -> (int) group.perSecond().stream()
                        .takeWhile(count -> count == 0)
                        .count())
                .findFirst();
        List<String> ids = signals.stream().map(IncidentSignal::id).toList();
        add(second -> new ShiftEvent.Pin(second, evidence.key(), evidence.title(), ids, visible, first));
    }

    /// Stops the shift, names the right cause, and returns all events.
    List<ShiftEvent> stop() {
        add(second -> new ShiftEvent.End(second, ShiftEvent.Ending.STOPPED));
        events.add(rightCause(drill, stored));
        return List.copyOf(events);
    }

    static ShiftEvent rightCause(Drill drill, int second) {
        RootCause cause = drill.cause();
        return new ShiftEvent.Cause(
                second,
                cause.where().getFirst().id(),
                cause.what().getFirst().id(),
                cause.since().getFirst());
    }
}
