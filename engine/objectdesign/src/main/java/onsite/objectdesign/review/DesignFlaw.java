package onsite.objectdesign.review;

/// A design flaw found in a review.
///
/// @param line from 1
/// @param advice the problem, and how to fix it
public record DesignFlaw(String file, int line, DesignPrinciple principle, String advice) {}
