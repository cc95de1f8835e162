/// Capacity planning exercises: the candidate load-tests the sample shop and gives an answer, which Onsite checks by
/// running the shop with it.
///
/// A [onsite.incident.capacity.CapacityExercise] configures the shop, and defines the runs that check an answer.
/// [onsite.incident.capacity.LoadTestResult] performs one run, and [onsite.incident.capacity.CapacityAssessment] grades
/// the answer by those runs alone. The bottleneck is threads waiting for the bank, so a laptop and a server give nearly
/// the same numbers.
@NullMarked
package onsite.incident.capacity;

import org.jspecify.annotations.NullMarked;
