package onsite.debrief;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.debrief.Timeline.Kind;
import onsite.exercise.interview.Level;

/// A short coding round, and what a reader needs to reply to it.
final class Rounds {

    static final Reader READER = new Reader(Reader.Delivery.CHAT, "");

    static final Round ROUND = round(
            entry(Kind.INTERVIEWER, "Could you use a hash map here?"),
            entry(Kind.CANDIDATE, "I'd try every pair with two loops."),
            entry(Kind.WORK, "def two_sum(a, target):\n    return [a[0], a[1]]"),
            entry(Kind.RESULT, "Wrong Answer on the second test"),
            entry(Kind.CANDIDATE, "I can't see the bug, so I'll trace it by hand."));

    private Rounds() {}

    static Timeline.Entry entry(Kind kind, String text) {
        return new Timeline.Entry(kind, new Moment(0, Instant.EPOCH, Duration.ZERO), text);
    }

    static Round round(Timeline.Entry... entries) {
        return new Round(Level.SENIOR, "Working code.", "Two Sum", new Timeline(List.of(entries)), Measured.NOTHING);
    }

    /// The last line that the request asks for.
    static String end(DebriefRequest request) {
        return request.text().lines().toList().getLast().replaceAll("^- |`", "");
    }

    /// The check's right answers, from the words of its three sound rounds.
    static String checkLine(String request) {
        return Stream.of(request.split("### Short round"))
                .skip(1)
                .map(round -> Stream.of("outbox", "has_pair", "invoice").anyMatch(round::contains) ? "yes" : "no")
                .collect(Collectors.joining(", ", "Check: ", ""));
    }
}
