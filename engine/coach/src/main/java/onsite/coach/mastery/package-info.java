/// Estimates how well a candidate knows each topic, from what they practiced, how it went, and how much they still
/// remember. [TopicMastery] includes the uncertainty and the reason. `docs/grades.md` has the formula.
@NullMarked
package onsite.coach.mastery;

import org.jspecify.annotations.NullMarked;
