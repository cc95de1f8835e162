package onsite.coach.readiness;

/// An action that would raise readiness.
///
/// @param sentence what to do, and what it would gain
/// @param gain the increase in the interval's lower bound, from 0 to 1
public record ReadinessTip(String sentence, double gain) {}
