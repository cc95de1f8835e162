package onsite.incident.shift;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import onsite.exercise.Slug;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Drills;

/// Writes down a shift of `checkout-fails`, with six checkouts and three page views a second.
final class Recording {

    static final Drills DRILLS = Drills.read(Path.of("../../content"));

    private final List<Entry> entries = new ArrayList<>();
    private int now;

    static Drill drill(String slug) {
        return Objects.requireNonNull(DRILLS.drills().get(new Slug(slug)));
    }

    /// Until the pager has rung.
    static Recording paged() {
        return new Recording()
                .add(Entry.Type.READY, "clock", "53880")
                .pass(30, 0)
                .pass(10, 6)
                .add(Entry.Type.PAGE, "text", "Checkouts fail.");
    }

    Recording add(Entry.Type type, String... pairs) {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            fields.put(pairs[i], pairs[i + 1]);
        }
        entries.add(new Entry(type, now, fields));
        return this;
    }

    /// @param failing checkouts in each second
    Recording pass(int seconds, int failing) {
        return pass(seconds, failing, 0);
    }

    Recording pass(int seconds, int failing, int failingPages) {
        now += seconds;
        return add(
                Entry.Type.SECONDS,
                "text",
                ("browse=3/" + failingPages + "/0,buy=6/" + failing + "/0;").repeat(seconds));
    }

    /// Takes four seconds, with these failures.
    Recording act(String words, int failing, int failingPages) {
        return add(Entry.Type.ACTION, "text", words)
                .pass(4, failing, failingPages)
                .add(Entry.Type.DONE);
    }

    Recording fix() {
        return act("roll back orders", 6, 0).pass(20, 0);
    }

    Recording pin(String signal) {
        return add(Entry.Type.PIN, "key", signal, "text", signal, "signals", signal, "visible", "15");
    }

    Findings end(String why, String what) {
        add(Entry.Type.END, "why", why).add(Entry.Type.CAUSE, "where", "orders", "what", what, "since", "orders 42");
        return new Findings(shift());
    }

    /// With the right cause.
    Findings end() {
        return end("stopped", "connection-leak");
    }

    Shift shift() {
        return new Shift(drill("checkout-fails"), entries);
    }
}
