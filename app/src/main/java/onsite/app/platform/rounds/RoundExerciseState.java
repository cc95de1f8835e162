package onsite.app.platform.rounds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ExerciseId;
import onsite.exercise.interview.Grade;
import onsite.interviewer.CountedHelp;
import onsite.interviewer.Intent;
import onsite.interviewer.Move;

/// The state of one exercise in a round.
///
/// @param stage the current one, 0-based
/// @param stageSeq the event that started the stage; 0 for the first one
/// @param millisByStage time in each stage, excluding the time since the clock last started
/// @param clock see [#at]
/// @param asked clarifying questions and the candidate's other messages, in order
/// @param said the interviewer's messages, in order
/// @param replies by the sequence number of their events
/// @param tests the candidate's own, in order
/// @param runs on own tests, oldest first
/// @param submissions oldest first
/// @param notes the latest text that was typed but not sent; may be empty
/// @param room the URL of the exercise's own interview page; empty if the candidate never entered one
/// @param result of that interview
public record RoundExerciseState(
        int index,
        RoundPlan.Item plan,
        int stage,
        int stageSeq,
        Map<Integer, Long> millisByStage,
        Map<Integer, Duration> clock,
        List<Asked> asked,
        List<Said> said,
        List<Hint> hints,
        Map<Integer, InterviewerReply> replies,
        List<OwnTest> tests,
        List<Sent> runs,
        List<Sent> submissions,
        String notes,
        String room,
        Optional<Result> result) {

    /// @param points out of 20
    /// @param vote empty if there's not enough to tell
    public record Result(int points, Optional<Grade> vote, String headline) {}

    /// @param seq the event's sequence number, as in the records below
    /// @param index of the matched question in [ClarifyingQuestions]; empty if unclear
    /// @param text as typed; empty if it was picked from the list
    /// @param maybe the possible matches
    /// @param firstSeq the event that first asked it, before the candidate clarified it
    public record Asked(
            int seq, Optional<Integer> index, String text, List<Integer> maybe, int firstSeq, Intent intent) {
        public Asked {
            maybe = List.copyOf(maybe);
        }
    }

    public record Said(int seq, String text) {}

    public record Hint(int seq, int index, boolean given) {}

    /// @param input canonical JSON
    /// @param expected as the candidate wrote it
    public record OwnTest(int seq, String input, String expected, String trace) {}

    /// A run or submission that was sent to the judge.
    public record Sent(int seq, SubmissionId id) {}

    public RoundExerciseState {
        millisByStage = Map.copyOf(millisByStage);
        clock = Map.copyOf(clock);
        replies = Map.copyOf(replies);
        asked = List.copyOf(asked);
        said = List.copyOf(said);
        hints = List.copyOf(hints);
        tests = List.copyOf(tests);
        runs = List.copyOf(runs);
        submissions = List.copyOf(submissions);
    }

    public ExerciseId exercise() {
        return plan.exercise();
    }

    /// Whether it's a coding problem, which a round asks in its own editor.
    public boolean isProblem() {
        return exercise().is(ExerciseId.PROBLEM);
    }

    /// Whether the candidate has gone to its own page, and not finished there.
    public boolean isOpenOnOwnPage() {
        return !room.isEmpty() && result.isEmpty();
    }

    /// Whether the question with this index has been asked, in any phrasing.
    public boolean hasAsked(int clarification) {
        return asked.stream()
                        .anyMatch(a -> a.index().filter(i -> i == clarification).isPresent())
                || replies.values().stream().anyMatch(reply -> reply.facts().contains(clarification));
    }

    public boolean hasHint(int hint) {
        return hints.stream().anyMatch(h -> h.index() == hint);
    }

    public InterviewerReply reply(int seq) {
        return replies.getOrDefault(seq, InterviewerReply.NONE);
    }

    /// The sequence number of the candidate's latest message, hint, run or submission; 0 before the first.
    public int latestSeq() {
        return Stream.of(asked.stream().map(Asked::seq), hints.stream().map(Hint::seq), sent().map(Sent::seq))
                .flatMap(each -> each)
                .max(Integer::compare)
                .orElse(0);
    }

    /// The candidate's latest action, if that was a message.
    public Optional<Asked> latestAsked() {
        int latest = latestSeq();
        return asked.stream().filter(each -> each.seq() == latest).findFirst();
    }

    /// The sequence numbers of the replies whose help counts like a hint, in order.
    public List<Integer> countedHelp() {
        var help = new CountedHelp();
        List<Integer> counted = new ArrayList<>();
        new TreeMap<>(replies).forEach((seq, reply) -> {
            if (reply.said().filter(help::add).isPresent()) {
                counted.add(seq);
            }
        });
        return List.copyOf(counted);
    }

    /// The sequence numbers of the replies that pointed to a failing case that the candidate hadn't seen, in order.
    public List<Integer> counterexamples() {
        return replies.keySet().stream()
                .filter(seq -> reply(seq)
                        .spoken()
                        .filter(it -> it.move() == Move.CHALLENGE && it.help() > 0)
                        .isPresent())
                .sorted()
                .toList();
    }

    /// The time spent on this exercise when an event happened.
    public Duration at(int seq) {
        return clock.getOrDefault(seq, Duration.ZERO);
    }

    /// The time spent on this exercise, excluding the time since the clock last started.
    public Duration used() {
        return Duration.ofMillis(
                millisByStage.values().stream().mapToLong(Long::longValue).sum());
    }

    /// Whole minutes, from 1 to 600.
    Duration spent() {
        return Duration.ofMinutes(Math.clamp(used().toMinutes(), 1, 600));
    }

    /// What the candidate sent in a question round, in order.
    public List<Asked> answers() {
        return asked.stream().filter(each -> each.intent() == Intent.ANSWER).toList();
    }

    /// The typed answers, and then the notes, as paragraphs.
    public String written() {
        return Stream.concat(answers().stream().map(Asked::text), Stream.of(notes))
                .filter(text -> !text.isBlank())
                .collect(Collectors.joining("\n\n"));
    }

    /// Runs, then submissions.
    public Stream<Sent> sent() {
        return Stream.concat(runs.stream(), submissions.stream());
    }

    /// Whether this event is a message that the candidate hasn't taken back.
    public boolean hasMessage(int seq) {
        return messages().anyMatch(each -> each == seq);
    }

    /// The sequence numbers of the messages that the candidate hasn't taken back.
    public Stream<Integer> messages() {
        return asked.stream().map(Asked::seq);
    }
}
