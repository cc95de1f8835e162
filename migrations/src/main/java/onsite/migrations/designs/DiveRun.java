package onsite.migrations.designs;

import java.time.Instant;
import java.util.Map;
import onsite.systemdesign.faults.SimulationOutcome;

/// One simulation of a design.
///
/// @param predicted the candidate's predictions, by metric name
/// @param unmet a hint about a requirement that the design didn't meet, or empty
record DiveRun(Map<String, String> predicted, SimulationOutcome outcome, String unmet, Instant at) {}
