package onsite.labs.world;

import java.util.function.ToDoubleFunction;

/// A performance metric that's computed from one story's run. Lower is better.
///
/// @param label such as `Messages per post`
/// @param unit such as `ms`; may be empty
public record Measurement(String label, String unit, Story story, ToDoubleFunction<SimulatedRun> value) {}
