package onsite.incident.shift;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import onsite.exercise.Slug;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;

/// Writes down a shift of `checkout-fails`, with six checkouts and three page views a second.
final class Recording {

    static final DrillCatalog DRILLS = DrillCatalog.read(Path.of("../../content"));

    private final List<ShiftEvent> entries = new ArrayList<>();
    private int now;

    static Drill drill(String slug) {
        return Objects.requireNonNull(DRILLS.drills().get(new Slug(slug)));
    }

    /// Until the pager has rung.
    static Recording paged() {
        return new Recording()
                .add(ShiftEvent.Type.READY, "clock", "53880")
                .pass(30, 0)
                .pass(10, 6)
                .add(ShiftEvent.Type.PAGE, "text", "Checkouts fail.");
    }

    Recording add(ShiftEvent.Type type, String... pairs) {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put(pairs[i], pairs[i + 1]);
        }
        entries.add(new ShiftEvent(type, now, fields));
        return this;
    }

    /// @param failing checkouts in each second
    Recording pass(int seconds, int failing) {
        return pass(seconds, failing, 0);
    }

    Recording pass(int seconds, int failing, int failingPages) {
        now += seconds;
        return add(
                ShiftEvent.Type.SECONDS,
                "text",
                ("browse=3/" + failingPages + "/0,buy=6/" + failing + "/0;").repeat(seconds));
    }

    /// Takes four seconds, with these failures.
    Recording act(String words, int failing, int failingPages) {
        return add(ShiftEvent.Type.ACTION, "text", words)
                .pass(4, failing, failingPages)
                .add(ShiftEvent.Type.DONE);
    }

    Recording fix() {
        return act("roll back orders", 6, 0).pass(20, 0);
    }

    Recording pin(String signal) {
        return add(ShiftEvent.Type.PIN, "key", signal, "text", signal, "signals", signal, "visible", "15");
    }

    ShiftEvaluation end(String why, String what) {
        add(ShiftEvent.Type.END, "why", why)
                .add(ShiftEvent.Type.CAUSE, "where", "orders", "what", what, "since", "orders 42");
        return new ShiftEvaluation(shift());
    }

    /// With the right cause.
    ShiftEvaluation end() {
        return end("stopped", "connection-leak");
    }

    OnCallShift shift() {
        return new OnCallShift(drill("checkout-fails"), entries);
    }
}
