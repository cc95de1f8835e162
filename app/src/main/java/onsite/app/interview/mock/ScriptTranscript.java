package onsite.app.interview.mock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.practice.ExerciseStage;
import onsite.app.platform.rounds.CandidateTestChecker;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundExerciseState.Intent;
import onsite.coach.mock.CodingEvidence.Tested;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.interviewer.Brief;
import onsite.interviewer.ComplexityClaim;
import onsite.interviewer.Dialogue;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Situation;
import onsite.interviewer.WorkCheck;
import onsite.interviewer.WorkDiscussion;

/// The conversation about an exercise that has a script. Replies to messages are stored, and reactions to verdicts and
/// tests follow from those.
///
/// @param onward the sentence that leads on from this exercise
record ScriptTranscript(Brief brief, RoundExerciseState item, CandidateWork work, String onward) {
    /// Unsorted, except for the lines of one event.
    List<ConversationLine> lines() {
        List<ConversationLine> lines = new ArrayList<>();
        lines.add(ConversationLine.of(
                        0, "opening", Reply.of(Move.OPEN, briefOf(1).agenda().opening()))
                .aside());
        item.hints().forEach(hint -> lines.addAll(hint(hint)));
        item.asked().forEach(message -> lines.addAll(exchange(message.seq(), words(message), isForReader(message))));
        item.approaches().forEach(approach -> lines.addAll(exchange(approach.seq(), words(approach), true)));
        item.said()
                .forEach(said -> ConversationLine.stored(said.seq(), item.reply(said.seq()))
                        .ifPresent(lines::add));

        MockSessionService sessions = work.mock().sessions();
        Optional<Problem> problem = work.mock().problem(item);
        problem.ifPresent(it -> lines.addAll(tests(new CandidateTestChecker(it, item, sessions.scores()::judgement))));
        if (item.rules().converses()) {
            addReactions(lines);
        } else if (problem.isPresent()) {
            lines.addAll(new LegacyCodingTranscript(problem.get(), brief, item, sessions, onward).lines());
        }
        return lines;
    }

    private Brief briefOf(int stage) {
        return item.isProblem()
                ? brief
                : work.mock().brief(work.round(), item, stage).orElse(brief);
    }

    /// Finds a fact or a hint, which may belong to an earlier stage.
    private <T> Optional<T> find(Function<Brief, Map<Integer, T>> part, int number) {
        return Optional.ofNullable(part.apply(brief).get(number))
                .or(() -> IntStream.rangeClosed(1, work.stageChanges().size())
                        .boxed()
                        .flatMap(stage ->
                                Stream.ofNullable(part.apply(briefOf(stage)).get(number)))
                        .findFirst());
    }

    /// Reacts to each verdict, and opens each stage after the first.
    private void addReactions(List<ConversationLine> lines) {
        int stage = 1;
        for (CandidateWork.Judged judged : work.judged()) {
            Optional<Integer> earlyStage =
                    ExerciseStage.of(judged.submission().exercise()).map(ExerciseStage::number);
            if (!judged.isAccepted() || earlyStage.isEmpty()) {
                reaction(judged, lines)
                        .ifPresent(reply -> lines.add(ConversationLine.of(judged.seq(), "on-" + judged.id(), reply)));
            } else if (earlyStage.get() >= stage) {
                stage = earlyStage.get() + 1;
                lines.add(opening(judged.seq(), stage, "That passes. "));
            }
        }
        // On a page of its own, the candidate decides when to move on.
        if (work.mock().ownPage(item).isPresent()) {
            for (int seq : work.stageChanges()) {
                stage++;
                lines.add(opening(seq, stage, ""));
            }
        }
    }

    private ConversationLine opening(int seq, int stage, String remark) {
        return ConversationLine.of(
                seq,
                "opening-" + stage,
                Reply.of(Move.OPEN, remark + briefOf(stage).agenda().opening()));
    }

    private static boolean isForReader(RoundExerciseState.Asked message) {
        return !message.intent().asks() && message.intent() != Intent.ASIDE;
    }

    private String words(RoundExerciseState.Asked message) {
        return message.text().isEmpty()
                ? message.index()
                        .flatMap(number -> find(Brief::facts, number))
                        .map(InterviewerNotes.Question::question)
                        .orElse("…")
                : message.text();
    }

    /// An app sends the complexity in fields of its own.
    private static String words(RoundExerciseState.Approach approach) {
        String costs =
                ComplexityClaim.in(approach.text()).isEmpty() ? approach.costs().sentence() : "";
        String words = (approach.text() + "\n" + costs).strip();
        return words.isEmpty() ? "…" : words;
    }

    private List<ConversationLine> exchange(int seq, String words, boolean forReader) {
        InterviewerReply reply = item.reply(seq);
        if (reply.spoken().isEmpty()) {
            return List.of();
        }
        ConversationLine message = ConversationLine.candidate(seq, words);
        return Stream.concat(
                        Stream.of(forReader ? message : message.aside()),
                        ConversationLine.stored(seq, reply)
                                .map(line -> line.move() == Move.ANSWER ? line.aside() : line)
                                .stream())
                .toList();
    }

    private List<ConversationLine> hint(RoundExerciseState.Hint hint) {
        String text = find(Brief::hints, hint.index()).orElse("");
        if (text.isEmpty()) {
            return List.of();
        }
        ConversationLine given = ConversationLine.of(hint.seq(), "hint-" + hint.index(), Reply.of(Move.HINT, text))
                .aside();
        return hint.given()
                ? List.of(given)
                : List.of(
                        ConversationLine.candidate(hint.seq(), "Could you give me a hint?")
                                .aside(),
                        given);
    }

    /// The page shows the failure, and shrinks it later, so the interviewer doesn't quote it.
    private Optional<Reply> reaction(CandidateWork.Judged judged, List<ConversationLine> lines) {
        Dialogue before = ConversationLine.dialogue(lines.stream()
                .filter(line -> line.seq() <= judged.seq())
                .sorted(Comparator.comparingInt(ConversationLine::seq))
                .toList());
        return switch (judged.judgement().verdict()) {
            case JUDGE_ERROR -> Optional.empty();
            case ACCEPTED -> Optional.of(accepted(judged, before));
            case COMPILE_ERROR ->
                Optional.of(Reply.of(Move.ACKNOWLEDGE, "That doesn't run yet. Start with the first error."));
            case TIME_LIMIT_EXCEEDED ->
                Optional.of(Reply.of(Move.CHALLENGE, "That doesn't finish in time. Where does the time go?"));
            default ->
                Optional.of(Reply.of(
                        Move.CHALLENGE,
                        before.vary(
                                "That's not right yet. Walk me through the case that fails. Where does it go wrong?",
                                "Not yet. What does this failure tell you?")));
        };
    }

    private Reply accepted(CandidateWork.Judged judged, Dialogue before) {
        boolean planned = item.hasPlanBefore(judged.seq());
        Optional<Judgement.FollowUp> followUp = judged.judgement().followUp();
        if (followUp.isPresent()) {
            return Reply.of(
                    Move.CHALLENGE,
                    "That solves the problem as stated. Here's a follow-up: "
                            + followUp.get().question());
        }
        var progress = new Situation.Progress(planned, Optional.empty(), Optional.empty(), true, true, true, false);
        Duration left = Duration.ofMinutes(item.plan().minutes()).minus(item.at(judged.seq()));
        var then = new Situation(brief, before, progress, left, onward, WorkCheck.Unknown::new);
        return new WorkDiscussion(then).next().after("That passes all the tests.");
    }

    private static List<ConversationLine> tests(CandidateTestChecker tests) {
        List<ConversationLine> lines = new ArrayList<>();
        for (RoundExerciseState.OwnTest test : tests.item().tests()) {
            int run = tests.item().runs().stream()
                    .map(RoundExerciseState.Sent::seq)
                    .filter(seq -> seq > test.seq())
                    .filter(seq -> tests.of(test, seq) != Tested.NOT_RUN)
                    .findFirst()
                    .orElse(test.seq());
            Tested tested = tests.of(test, run);
            String id = "test-" + test.seq();
            if (tested == Tested.EXAMPLE) {
                String asks = "That's my example. Can you find an input that breaks your code?";
                lines.add(ConversationLine.scripted(test.seq(), id, asks).aside());
            } else if (tested == Tested.WRONG) {
                String asks = "You expected " + test.expected() + " for your test. Are you sure?";
                lines.add(ConversationLine.interviewer(run, id, asks).aside());
            }
        }
        return lines;
    }
}
