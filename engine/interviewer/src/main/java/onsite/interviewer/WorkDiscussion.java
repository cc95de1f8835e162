package onsite.interviewer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.StatedCost;

/// Discusses work that the candidate calls finished, with what the judge found in it.
record WorkDiscussion(Situation now) {
    private static final int FOLLOW_UPS_MAX = 2;

    /// With less time left, the interviewer opens no new subject.
    private static final Duration FOLLOW_UP_TIME = Duration.ofMinutes(2);

    /// Checks the draft, and reacts.
    Reply review() {
        return switch (now.work()) {
            case WorkCheck.Untouched _ ->
                now.progress().solved()
                        ? next()
                        : Reply.of(Move.ACKNOWLEDGE, "I don't see any changes in your editor yet.");
            case WorkCheck.Running _ ->
                Reply.of(
                        Move.READ_WORK,
                        now.transcript().vary("Okay, let me read through it.", "Give me a moment to read it."));
            case WorkCheck.Fails fails -> challenge(fails);
            case WorkCheck.Passes _ -> next().after(now.progress().solved() ? "" : "I don't see a bug.");
            case WorkCheck.Unknown _ -> next().after("Okay.");
        };
    }

    /// The same question only counts as help once.
    Reply challenge(WorkCheck.Fails fails) {
        Reply challenge = Reply.about(Move.CHALLENGE, fails.topic(), fails.question());
        if (now.transcript().has(fails.topic())) {
            return challenge.after("I still have the same question.");
        }
        return challenge.withHelp(fails.isHelp() ? Reply.NUDGE : 0);
    }

    /// The next point on the agenda, once the work seems right.
    Reply next() {
        Transcript transcript = now.transcript();
        Brief brief = now.brief();
        if (!now.progress().planned()
                && !transcript.has(Move.REVIEW)
                && brief.agenda().after().isEmpty()) {
            return Reply.of(Move.REVIEW, "Tell me how it works.");
        }
        Optional<Reply> complexity = brief.complexity()
                .filter(_ -> !transcript.has(Move.ASK_FINAL_COMPLEXITY))
                .filter(_ -> now.progress().time().isEmpty() || !transcript.has(Move.FOLLOW_UP))
                .flatMap(this::askForComplexity);
        if (complexity.isPresent()) {
            return complexity.get();
        }
        List<String> criteria = now.progress().isLastStage() ? brief.agenda().after() : List.of();
        return brief.agenda()
                .nextProbe(Move.REVIEW, criteria, transcript)
                .orElseGet(() -> now.progress().solved() ? followUp() : Reply.of(Move.ASK_TO_SUBMIT, askToSubmit()));
    }

    String askToSubmit() {
        return now.progress().observed().hasDryRun()
                ? "You've tested it, so submit it when you're ready."
                : now.brief().agenda().askToSubmit();
    }

    /// Only asks for what the candidate hasn't said, or what may have been about an earlier idea.
    private Optional<Reply> askForComplexity(ComplexityGoal goal) {
        Costs stated = now.progress().stated();
        String aboutN = now.transcript().once(goal.aboutN());
        if (now.progress().time().isEmpty()) {
            String wanted = stated.space().isEmpty() ? "time and space" : "time";
            return Optional.of(Reply.of(
                    Move.ASK_FINAL_COMPLEXITY,
                    "Now that it's written, what's the " + wanted + " complexity?" + aboutN));
        }
        StatedCost time = now.progress().time().get();
        if (goal.compare(time) != 0 || isRefuted(goal, time)) {
            return Optional.of(Reply.of(
                    Move.ASK_FINAL_COMPLEXITY,
                    "Earlier you said " + time.quoted()
                            + ". What's the time and space complexity of the code you wrote?" + aboutN));
        }
        if (stated.space().isEmpty()) {
            return Optional.of(Reply.about(
                    Move.ASK_FINAL_COMPLEXITY,
                    Topic.Complexity.of(Topic.Doubt.SPACE),
                    "You said " + time.quoted() + " time. What's the space complexity?"));
        }
        return attempt().flatMap(this::doubtSpace);
    }

    private Optional<Attempt> attempt() {
        return now.work() instanceof WorkCheck.Passes passes ? passes.attempt() : Optional.empty();
    }

    private boolean isRefuted(ComplexityGoal goal, StatedCost stated) {
        return attempt()
                .filter(code -> code.measured().isPresent() || code.isSlow())
                .map(code -> !goal.time().isRight(stated, code))
                .orElse(goal.compare(stated) < 0);
    }

    /// Skips the open question or step. [Move#CLOSE] leaves the exercise.
    Reply moveOn(CandidateMessage message) {
        if (now.progress().solved()) {
            Reply next = now.pending() == Move.CLOSE ? leave() : next();
            return (next.move() == Move.CLOSE ? leave() : next).after("Sure.");
        }
        if (!message.has("other-exercise") && now.pending() != Move.ASK_TO_SUBMIT) {
            if (now.isReviewing()) {
                return next().after("Sure.");
            }
            if (now.isPlanning()) {
                return Reply.of(Move.GO_AHEAD, now.brief().agenda().goAhead()).after("Sure.");
            }
            if (now.progress().started()) {
                return Reply.of(Move.ASK_TO_SUBMIT, "Sure. Only submitted work counts, so submit what you have.");
            }
        }
        return now.hasAnother()
                ? leave().after("Sure. You can come back to this one.")
                : Reply.of(Move.ANSWER, "This is my last question. Submit what you have, or end the round.");
    }

    private Reply leave() {
        return Reply.of(Move.CLOSE, now.hasAnother() ? "Let's go to my next question." : now.onward());
    }

    private Reply followUp() {
        int asked = (int) now.transcript().count(Move.FOLLOW_UP);
        if (asked >= Math.min(FOLLOW_UPS_MAX, now.brief().followUps().size())
                || now.left().compareTo(FOLLOW_UP_TIME) < 0) {
            return Reply.of(Move.CLOSE, now.onward());
        }
        return Reply.of(
                Move.FOLLOW_UP,
                "One more question: " + now.brief().followUps().get(asked).question());
    }

    /// Reacts to the complexity that the candidate states for finished code.
    Reply checkComplexity(CandidateMessage message) {
        Topic missing = Topic.Complexity.of(Topic.Doubt.MISSING);
        if (message.claim().isEmpty()
                && message.isShort()
                && message.act() != DialogueAct.NO
                && !message.has("unchanged")
                && !now.transcript().has(missing)) {
            return Reply.about(Move.ASK_FINAL_COMPLEXITY, missing, "And the complexity?");
        }
        return doubt(message).orElseGet(() -> next().after("Okay."));
    }

    /// Like [#checkComplexity], but leaves the open question standing.
    Reply acknowledgeComplexity(CandidateMessage message) {
        return Reply.of(Move.ANSWER, doubt(message).map(Reply::words).orElse("Okay."));
    }

    private Optional<Reply> doubt(CandidateMessage message) {
        return now.brief()
                .complexity()
                .flatMap(goal -> doubtTime(goal, message).filter(this::isNew))
                .or(() -> attempt().flatMap(this::doubtSpace).filter(this::isNew));
    }

    /// A doubt about the plan doesn't stand in for one about the code.
    private boolean isNew(Reply reply) {
        return reply.topic().equals(Topic.Complexity.of(Topic.Doubt.UNREADABLE))
                ? !now.transcript().has(reply.topic())
                : !now.transcript().has(reply.move(), reply.topic());
    }

    private Optional<Reply> doubtTime(ComplexityGoal goal, CandidateMessage message) {
        if (now.progress().time().isEmpty()) {
            return message.act() == DialogueAct.NO
                    ? Optional.empty()
                    : Optional.of(goal.askToRestate(Move.ASK_FINAL_COMPLEXITY));
        }
        StatedCost stated = now.progress().time().get();
        if (goal.mayBeMisheard(stated, message)) {
            return Optional.empty();
        }
        if (isRefuted(goal, stated)) {
            String words = "Are you sure it's " + stated.quoted()
                    + "? If the input doubles, how much more work does your code do?";
            var topic = new Topic.Complexity(Topic.Doubt.TIME, stated.quoted());
            return Optional.of(Reply.about(Move.ASK_FINAL_COMPLEXITY, topic, words));
        }
        return goal.compare(stated) > 0
                ? Optional.of(Reply.about(
                        Move.REVIEW, Topic.Complexity.of(Topic.Doubt.SLOW), "Okay. How would you make it faster?"))
                : Optional.empty();
    }

    private Optional<Reply> doubtSpace(Attempt attempt) {
        return now.progress()
                .space()
                .filter(stated -> attempt.needsMoreSpaceThan(stated.growth()))
                .map(stated -> Reply.about(
                        Move.ASK_FINAL_COMPLEXITY,
                        new Topic.Complexity(Topic.Doubt.SPACE, stated.quoted()),
                        "Are you sure it's " + stated.quoted() + " space? Look at what you store."));
    }
}
