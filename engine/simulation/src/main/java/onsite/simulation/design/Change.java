package onsite.simulation.design;

import java.util.Set;

/// Something that happens during a run.
public sealed interface Change {
    /// Seconds after the warm-up.
    double at();

    /// Seconds until everything is as before; infinite if it stays.
    double lasts();

    /// The same, some seconds earlier.
    Change earlier(double seconds);

    /// Changes a component.
    ///
    /// @param what for people, such as `hits: 0`
    record Setting(double at, double lasts, String component, Settings settings, String what) implements Change {
        @Override
        public Change earlier(double seconds) {
            return new Setting(at - seconds, lasts, component, settings, what);
        }
    }

    /// Empties a cache that stores keys.
    record Flush(double at, String component) implements Change {
        @Override
        public double lasts() {
            return Double.POSITIVE_INFINITY;
        }

        @Override
        public Change earlier(double seconds) {
            return new Flush(at - seconds, component);
        }
    }

    /// Gives a component additional requests, which nobody waits for.
    record Jobs(double at, String component, int count) implements Change {
        @Override
        public double lasts() {
            return Double.POSITIVE_INFINITY;
        }

        @Override
        public Change earlier(double seconds) {
            return new Jobs(at - seconds, component, count);
        }
    }

    /// Multiplies the load.
    ///
    /// @param kinds of request; empty for all
    record Traffic(double at, double lasts, double factor, Set<String> kinds) implements Change {
        public Traffic {
            kinds = Set.copyOf(kinds);
        }

        @Override
        public Change earlier(double seconds) {
            return new Traffic(at - seconds, lasts, factor, kinds);
        }

        public boolean isFor(String kind) {
            return kinds.isEmpty() || kinds.contains(kind);
        }
    }
}
