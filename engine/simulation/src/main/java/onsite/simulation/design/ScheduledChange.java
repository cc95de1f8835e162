package onsite.simulation.design;

import java.util.Set;

/// A scheduled event during a run.
public sealed interface ScheduledChange {
    /// Seconds after the warm-up.
    double at();

    /// Seconds until it's reverted; infinite if it's permanent.
    default double lasts() {
        return Double.POSITIVE_INFINITY;
    }

    /// A copy that happens this many seconds earlier.
    ScheduledChange earlier(double seconds);

    /// Changes a component's settings.
    ///
    /// @param what a description, such as `hits: 0`
    record Setting(double at, double lasts, String component, ComponentOverrides settings, String what)
            implements ScheduledChange {
        @Override
        public ScheduledChange earlier(double seconds) {
            return new Setting(at - seconds, lasts, component, settings, what);
        }
    }

    /// Empties a cache that stores keys.
    record Flush(double at, String component) implements ScheduledChange {

        @Override
        public ScheduledChange earlier(double seconds) {
            return new Flush(at - seconds, component);
        }
    }

    /// Injects a batch of background jobs into a component.
    record Jobs(double at, String component, int count) implements ScheduledChange {

        @Override
        public ScheduledChange earlier(double seconds) {
            return new Jobs(at - seconds, component, count);
        }
    }

    /// Multiplies the load.
    ///
    /// @param kinds of request; empty for all
    record Traffic(double at, double lasts, double factor, Set<String> kinds) implements ScheduledChange {
        public Traffic {
            kinds = Set.copyOf(kinds);
        }

        @Override
        public ScheduledChange earlier(double seconds) {
            return new Traffic(at - seconds, lasts, factor, kinds);
        }

        public boolean isFor(String kind) {
            return kinds.isEmpty() || kinds.contains(kind);
        }
    }
}
