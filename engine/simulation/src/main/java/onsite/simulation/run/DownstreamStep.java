package onsite.simulation.run;

import org.jspecify.annotations.Nullable;

/// One step of a component's downstream calls.
abstract class DownstreamStep {
    static final DownstreamStep[] NONE = {};

    /// Whether the next step starts at the same time.
    final boolean parallel;

    DownstreamStep(boolean parallel) {
        this.parallel = parallel;
    }

    /// The call to make, or null if there's none this time.
    abstract @Nullable DownstreamCallStep choose(Request request);
}
