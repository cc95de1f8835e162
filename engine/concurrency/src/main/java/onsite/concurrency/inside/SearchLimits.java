package onsite.concurrency.inside;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/// The search limits from `limits.properties`, which documents them.
public final class SearchLimits {
    private static final Properties ALL = read();

    static final int DEVIATIONS = of("deviations");
    static final int EXPLANATIONS = of("explanations");
    static final int STEPS = of("steps");
    static final int EVENTS = of("events");
    static final int LIVELOCK_EVENTS = of("livelockEvents");
    static final int PATIENCE = of("patience");
    static final int JUMPS = of("jumps");
    static final int JUMPS_AFTERWARDS = of("jumpsAfterwards");
    static final int RUNS = of("runs");
    static final int ALL_RUNS = of("allRuns");
    static final int RUNS_MIN = of("runsMin");
    static final int PICKED_RUNS = of("pickedRuns");
    static final int LARGE_RUNS = of("largeRuns");
    static final int MORE_RUNS = of("moreRuns");
    static final int SEARCH_STEPS = of("searchSteps");
    static final int MORE_STEPS = of("moreSteps");

    private SearchLimits() {}

    /// Returns all limits by name. A name with a language suffix, such as `runs.python`, applies only to that
    /// language.
    public static Properties read() {
        var all = new Properties();
        try (InputStream in = SearchLimits.class.getResourceAsStream("limits.properties")) {
            all.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    private static int of(String name) {
        return Integer.parseInt(ALL.getProperty(name));
    }
}
