/// Reads the sentences that an estimate's field could hold in format 227. Those interviews didn't store their lines,
/// and what the interviewer said depends on this reading. Start at [EstimateReading].
@NullMarked
package onsite.migrations.estimates;

import org.jspecify.annotations.NullMarked;
