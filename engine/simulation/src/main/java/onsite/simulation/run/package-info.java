/// A discrete-event simulation. Start with [Simulation].
///
/// A request becomes a tree of [visits][ComponentVisit]: each one waits for a server at its [station][QueueingStation],
/// and calls other stations. [RetryingCaller] handles timeouts and retries. The [event queue][SimulationEventQueue]
/// decides what happens next.
@NullMarked
package onsite.simulation.run;

import org.jspecify.annotations.NullMarked;
