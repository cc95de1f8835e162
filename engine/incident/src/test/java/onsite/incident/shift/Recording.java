package onsite.incident.shift;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import onsite.exercise.Slug;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;

/// Writes down a shift of `checkout-fails`, with six checkouts and three page views a second.
final class Recording {

    static final DrillCatalog DRILLS = DrillCatalog.read(Path.of("../../content"));

    private final List<ShiftEvent> events = new ArrayList<>();
    private int now;

    static Drill drill(String slug) {
        return Objects.requireNonNull(DRILLS.drills().get(new Slug(slug)));
    }

    /// Until the pager has rung.
    static Recording paged() {
        return new Recording()
                .add(at -> new ShiftEvent.Ready(at, OptionalInt.of(53880)))
                .pass(30, 0)
                .pass(10, 6)
                .add(at -> new ShiftEvent.Page(at, "Checkouts fail."));
    }

    Recording add(IntFunction<ShiftEvent> at) {
        events.add(at.apply(now));
        return this;
    }

    /// @param failing checkouts in each second
    Recording pass(int seconds, int failing) {
        return pass(seconds, failing, 0);
    }

    Recording pass(int seconds, int failing, int failingPages) {
        now += seconds;
        return add(at -> new ShiftEvent.Seconds(
                at, ("browse=3/" + failingPages + "/0,buy=6/" + failing + "/0;").repeat(seconds)));
    }

    /// Takes four seconds, with these failures.
    Recording act(String words, int failing, int failingPages) {
        return add(at -> new ShiftEvent.Action(at, Optional.of(words)))
                .pass(4, failing, failingPages)
                .add(at -> new ShiftEvent.Done(at, Optional.empty()));
    }

    Recording fix() {
        return act("roll back orders", 6, 0).pass(20, 0);
    }

    Recording pin(String signal) {
        return add(
                at -> new ShiftEvent.Pin(at, signal, signal, List.of(signal), OptionalInt.of(15), OptionalInt.empty()));
    }

    ShiftEvaluation end(ShiftEvent.Ending why, String what) {
        add(at -> new ShiftEvent.End(at, why)).add(at -> new ShiftEvent.Cause(at, "orders", what, "orders 42"));
        return new ShiftEvaluation(shift());
    }

    /// With the right cause.
    ShiftEvaluation end() {
        return end(ShiftEvent.Ending.STOPPED, "connection-leak");
    }

    OnCallShift shift() {
        return new OnCallShift(drill("checkout-fails"), events);
    }
}
