package onsite.rubrics;

/// The tutor's words, and the candidate's next message. Either may be empty.
public record Exchange(String interviewer, String candidate) {}
