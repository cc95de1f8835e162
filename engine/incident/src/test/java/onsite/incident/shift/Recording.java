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
import onsite.incident.drill.RootCause;

/// Writes down a shift of `checkout-fails`, with six checkouts and three page views a second.
final class Recording {

    static final DrillCatalog DRILLS = DrillCatalog.read(Path.of("../../content"));

    static final String OVERCHARGING = "buy=6/0/0,statement=6/2/0";

    private final List<ShiftEvent> events = new ArrayList<>();
    private int now;
    private String slug = "checkout-fails";

    static Drill drill(String slug) {
        return Objects.requireNonNull(DRILLS.drills().get(new Slug(slug)));
    }

    /// Until the pager has rung, and customers have been told.
    static Recording paged() {
        return silent().tell("buy");
    }

    /// Until the pager has rung.
    static Recording silent() {
        return new Recording()
                .add(at -> new ShiftEvent.Begin(at, "", Optional.empty(), Optional.of(0)))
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
        return pass(seconds, "browse=3/" + failingPages + "/0,buy=6/" + failing + "/0");
    }

    /// Takes four seconds, with these failures.
    Recording act(String words, int failing, int failingPages) {
        return act(words, 4, "browse=3/" + failingPages + "/0,buy=6/" + failing + "/0");
    }

    /// A shift of another drill, in which a third of the charges are too high.
    static Recording overcharging(String slug, Optional<Integer> seed) {
        var shift = new Recording();
        shift.slug = slug;
        return shift.add(at -> new ShiftEvent.Begin(at, slug, Optional.empty(), seed))
                .pass(30, "buy=6/0/0,statement=6/0/0")
                .pass(15, OVERCHARGING)
                .add(at -> new ShiftEvent.Page(at, "Charges are too high."));
    }

    Recording pass(int seconds, String counts) {
        now += seconds;
        return add(at -> new ShiftEvent.Seconds(at, (counts + ";").repeat(seconds)));
    }

    Recording act(String words, int seconds, String counts) {
        return add(at -> new ShiftEvent.Action(at, Optional.of(words)))
                .pass(seconds, counts)
                .add(at -> new ShiftEvent.Done(at, Optional.empty()));
    }

    Recording tell(String about) {
        return add(at -> new ShiftEvent.Tell(at, "Sorry.", List.of(about), OptionalInt.empty()));
    }

    Recording pinChange(String id, String... signals) {
        return add(at -> new ShiftEvent.Pin(
                at, "change::" + id, id, List.of(signals), OptionalInt.empty(), OptionalInt.empty()));
    }

    /// Names the cause as the drill's file does.
    ShiftEvaluation diagnosed() {
        return diagnosed(Optional.empty());
    }

    ShiftEvaluation diagnosed(Optional<List<String>> lapses) {
        RootCause cause = drill(slug).cause();
        add(at -> new ShiftEvent.End(at, Optional.of(ShiftEvent.Ending.STOPPED), Optional.empty(), lapses));
        add(at -> new ShiftEvent.Cause(
                at,
                cause.where().getFirst().id(),
                cause.what().getFirst().id(),
                cause.since().getFirst()));
        return new ShiftEvaluation(shift());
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
        return new OnCallShift(drill(slug), events);
    }
}
