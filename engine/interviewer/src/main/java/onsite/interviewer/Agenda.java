package onsite.interviewer;

import java.util.List;

/// The prepared lines for one format of round in which the candidate builds something.
///
/// @param askApproach the question before the candidate starts
/// @param goAhead sends them to work
/// @param askToSubmit for work that has passed a check
/// @param probes the questions once the last stage works
public record Agenda(String opening, String askApproach, String goAhead, String askToSubmit, List<String> probes) {
    public static final Agenda CODING = new Agenda(
            "Take a minute to read the problem. What would you like to know first?",
            "How would you solve it, and what would that cost?",
            "Go ahead and code it.",
            "Go ahead and submit it.",
            List.of(
                    "What's the time and space complexity of your code?",
                    "How do you know that it always finds the answer?"));

    /// For a coding problem whose code is given, with a bug.
    public static final Agenda DEBUGGING = new Agenda(
            "This code has a bug. Find it, explain it, and fix it. What would you like to know first?",
            "What do you think goes wrong?",
            "Go ahead and fix it.",
            CODING.askToSubmit(),
            List.of("What was the root cause?"));

    public Agenda {
        probes = List.copyOf(probes);
    }

    /// For a round in which code can't be run.
    public Agenda withoutRuns() {
        return new Agenda(
                "We won't run any code today, so you'll test it by hand. " + opening,
                askApproach,
                goAhead,
                askToSubmit,
                probes);
    }
}
