/// The parts that several labs' rules share.
///
/// For generators: [WorkloadAndFaultBuilder] collects requests and faults, [ScenarioSelector] picks a named scenario by
/// size, [NetworkFaultBursts] adds bounded faults, and [StoryPlayback] plays a story with few injected ones. For
/// checkers: [ConsistencyChecks] and [PossibleStatesChecker] check histories, and [ServerCrashes] and [FaultWindow]
/// tell when a fault excuses a server. Nothing here depends on a particular lab.
@NullMarked
package onsite.labs.rules.toolkit;

import org.jspecify.annotations.NullMarked;
