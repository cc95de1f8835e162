package onsite.rubrics;

/// A question, and the candidate's reply. Either may be empty.
public record Exchange(String interviewer, String candidate) {}
