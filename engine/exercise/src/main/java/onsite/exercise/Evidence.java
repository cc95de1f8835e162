package onsite.exercise;

/// The details behind a verdict that only one type of exercise has, such as result tables or a thread interleaving.
/// Each grader defines its own record, and its report asks for it with [Judgement#evidence(Class)].
public interface Evidence {}
