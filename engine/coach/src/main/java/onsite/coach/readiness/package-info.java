/// Decides whether a candidate is on track for a kind of round ([RoundReadiness]), or what evidence is missing. It
/// takes only mock rounds on unseen exercises, and predicts no chance: we have no data from real interviews.
/// `docs/grades.md` has the rules.
@NullMarked
package onsite.coach.readiness;

import org.jspecify.annotations.NullMarked;
