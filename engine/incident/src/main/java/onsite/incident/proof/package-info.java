/// Content checks for drills: runs them without a candidate, and compares the results with their authors' claims.
///
/// [onsite.incident.proof.DrillVerifier] plans the runs, [onsite.incident.proof.VerificationRun] performs one, and
/// [onsite.incident.proof.ActionEffectCheck] infers an action's effect from the customers' request results.
@NullMarked
package onsite.incident.proof;

import org.jspecify.annotations.NullMarked;
