package onsite.app.platform.practice;

/// Card recall statistics for one range of review intervals.
///
/// @param daysLeast the shortest interval since the previous review
/// @param daysMost the longest; `Integer.MAX_VALUE` for no bound
/// @param foreseen the number of recalls that the memory model predicted
public record RecallByInterval(int daysLeast, int daysMost, int reviews, int recalled, double foreseen) {}
