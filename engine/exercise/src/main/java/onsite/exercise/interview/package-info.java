/// The domain model of interviews: companies ([Company]), their rounds ([Round]), a round's time breakdown
/// ([RoundOutline]), discussion questions ([Question]), the overall process ([HiringProcess]),
/// and advice for the day itself ([InterviewDayGuide]).
///
/// Records and enums only. They reject negative minutes, and empty lists where an element is required.
@NullMarked
package onsite.exercise.interview;

import org.jspecify.annotations.NullMarked;
