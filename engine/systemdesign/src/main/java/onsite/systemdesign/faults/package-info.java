/// Simulates a design at the interview's load, with and without a fault. Start at [DesignSimulator].
///
/// [CandidateDesign] gives the parts the interview's [StandardComponents], and [RequestPathCheck] checks each
/// requirement.
/// [FaultFactory] turns a deep dive into an [InjectedFault]. [RunSize] picks a slice of a large load, and
/// [SimulationRemarks] says what was assumed.
@NullMarked
package onsite.systemdesign.faults;

import org.jspecify.annotations.NullMarked;
