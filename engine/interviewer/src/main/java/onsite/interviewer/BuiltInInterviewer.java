package onsite.interviewer;

import java.util.List;
import java.util.Optional;

/// Replies by rule to a message about a piece of work.
final class BuiltInInterviewer {
    private static final Topic GO_ON = new Topic.Instruction("go-on");

    private final Situation now;
    private final Transcript transcript;
    private final FactAnswers facts;
    private final CandidateMessage message;
    private final PlanDiscussion plan;
    private final WorkDiscussion work;
    private final HintOffers hints;

    BuiltInInterviewer(Situation now, FactAnswers facts, CandidateMessage message, HintOffers hints) {
        this.hints = hints;
        this.now = now;
        this.transcript = now.transcript();
        this.facts = facts;
        this.message = message;
        this.plan = new PlanDiscussion(now, message);
        this.work = new WorkDiscussion(now);
    }

    /// Whether a message describes a plan, by its wording or because the interviewer has just asked for one.
    static boolean isPlan(CandidateMessage message, Transcript transcript) {
        if (message.isOnlyAboutCosts() && !message.describesPlan()) {
            return false;
        }
        Move pending = transcript.pending().move();
        boolean asked = pending == Move.ASK_APPROACH || pending == Move.REVIEW;
        boolean concludes = message.act() == DialogueAct.READY
                || message.act() == DialogueAct.CHECK_IN
                || !message.claim().time().isEmpty();
        // "A set of the seen values, so O(n). Okay to code?"
        boolean outlines = !message.claim().time().isEmpty()
                && !message.isTerse()
                && (message.act() == DialogueAct.READY || message.act() == DialogueAct.CHECK_IN);
        return message.describesPlan()
                || outlines
                || (message.explains() && (asked || concludes || (message.isLong() && !transcript.has(Move.GO_AHEAD))));
    }

    /// Whether the reply may depend on what the judge finds in the current draft.
    static boolean isAboutWork(CandidateMessage message, Transcript transcript) {
        return switch (message.act()) {
            case DONE, CHECK_WORK, CHECK_IN, STUCK, ASK_HINT, QUESTION -> true;
            default -> transcript.pending().move() == Move.OFFER_CHECK || reportsRepair(message, transcript);
        };
    }

    private static boolean reportsRepair(CandidateMessage message, Transcript transcript) {
        return transcript.has(Move.CHALLENGE) && message.has("repair");
    }

    /// Someone who is stuck on a question about finished work gets the next question, and no hint.
    Optional<Reply> passOver() {
        return message.act() == DialogueAct.STUCK && now.isReviewing()
                ? Optional.of(work.next().after("That's okay."))
                : Optional.empty();
    }

    /// For a message that is neither small talk nor about hints.
    Reply reply() {
        Reply reply = byAct();
        boolean ignoresQuestion = reply.equals(Reply.SILENCE) && message.text().endsWith("?");
        return ignoresQuestion ? unsure() : reply;
    }

    /// Admits that the rules are at a loss, and says what they can do at this point.
    private Reply unsure() {
        String options;
        if (now.progress().solved()) {
            options = "I can repeat my question, or we can move on.";
        } else if (now.progress().started()) {
            options = "I can answer a question about the requirements, read what you've written, or give you a hint.";
        } else {
            options = "I can answer a question about the requirements, hear your plan, or give you a hint.";
        }
        // A question about finished work still stands afterward.
        return Reply.of(now.isReviewing() ? Move.ANSWER : Move.ASK_ASSUMPTION, options)
                .after(transcript.vary("I'm not sure what you're asking.", "Sorry, I don't have an answer to that."));
    }

    private Reply byAct() {
        boolean mayRethink = !now.progress().started()
                && (message.act() == DialogueAct.STATEMENT || message.act() == DialogueAct.QUESTION);
        if (mayRethink && message.retracts() && facts.askedFor(message).isEmpty()) {
            return Reply.of(
                    Move.ASK_APPROACH, transcript.vary("So what would you do instead?", "What would you change?"));
        }
        return switch (message.act()) {
            case MAY_PICK_LANGUAGE ->
                Reply.of(
                        Move.ANSWER,
                        "If the editor offers that language, go ahead. If not, we'll have to stay with this one.");
            case GIVE_UP -> giveUp();
            case ASK_MEANING -> rephrase();
            case DONE, CHECK_WORK -> done();
            case READY -> ready();
            case CHECK_IN -> checkIn();
            case RESTATE -> now.progress().planned() ? checkIn() : restate();
            case MAY_CHANGE_INPUT -> facts.permit("about-changing", "Yes, you can change the input.");
            case MAY_USE_LIBRARY -> facts.permit("about-library", "The standard library is fine.");
            case ASK_ADVICE -> advise();
            case YES, NO -> shortAnswer();
            case ACKNOWLEDGE -> Reply.SILENCE;
            case QUESTION -> question();
            // The facts are about the original exercise.
            default -> statement().withFacts(now.pending() == Move.FOLLOW_UP ? List.of() : facts.askedFor(message));
        };
    }

    private Reply restate() {
        List<Integer> asked = facts.askedFor(message);
        return asked.isEmpty() ? facts.restate() : Reply.of(Move.ANSWER, "").withFacts(asked);
    }

    private Reply giveUp() {
        if (now.progress().solved() || !now.progress().hasHintsLeft() || now.pending() == Move.OFFER_HINT) {
            return Reply.of(Move.CLOSE, now.onward()).after("Okay.");
        }
        return Reply.of(Move.OFFER_HINT, "We can stop here if you want. Would you like a hint first?");
    }

    private Reply rephrase() {
        String words = switch (transcript.latest().move()) {
            case ASK_APPROACH -> "Just the outline: what would you do first, and what comes after that?";
            case ASK_COMPLEXITY, ASK_FINAL_COMPLEXITY ->
                "I mean in big O: how does the work grow with the input, in the worst case?";
            case ASK_FOR_BETTER ->
                "I mean the running time. Is there an approach that does less work on a large input?";
            case PROBE ->
                "Convince me that your plan works. Which case is most likely to break it, and why doesn't it?";
            case CHALLENGE ->
                "Take that case, and follow what you wrote step by step. Then compare what happens with what should happen.";
            case FOLLOW_UP -> rephraseFollowUp().words();
            case HINT -> "Try my hint on the first example, by hand, and tell me what you notice.";
            case ASK_ASSUMPTION, GO_AHEAD, ACKNOWLEDGE ->
                "Sorry, I may have misunderstood you. Tell me where you are, and we'll go from there.";
            case REVIEW ->
                "No need to write anything, just talk me through it. "
                        + Wordings.sentences(transcript.latest().words()).getLast();
            default -> "";
        };
        // A model's words stay its own.
        String author =
                transcript.latest().move() == Move.REVIEW ? transcript.latest().model() : "";
        return words.isEmpty() ? question() : Reply.of(Move.ANSWER, words).by(author);
    }

    /// The facts are about the original exercise.
    private static Reply rephraseFollowUp() {
        return Reply.of(
                Move.ANSWER,
                "I have no more details on that one. Assume what seems realistic, and tell me what would change. Or we"
                        + " can move on.");
    }

    /// "That's it" can also end a plan, or an answer.
    private Reply done() {
        if (now.isReviewing() && message.explains()) {
            return statement();
        }
        return now.isPlanning() && !now.progress().started() ? plan.next() : work.review();
    }

    private Reply ready() {
        if (now.pending() == Move.FOLLOW_UP) {
            return message.explains()
                    ? work.next().after("No need to code it.")
                    : Reply.of(Move.ANSWER, "No need to code it. Just talk me through it.");
        }
        return now.isPlanning() ? plan.next() : Reply.of(Move.GO_AHEAD, transcript.vary("Go ahead.", "Go for it."));
    }

    private Reply checkIn() {
        if (now.isReviewing()) {
            return statement();
        }
        if (now.isPlanning()) {
            return plan.next();
        }
        if (!now.progress().started()) {
            return Reply.of(
                    Move.GO_AHEAD, "Let's see it written out. Tell me when you're done, and I'll go through it.");
        }
        // Unfinished code always fails, and a nudge costs, so the interviewer asks first.
        boolean seemsFinished = transcript.has(Move.CHALLENGE)
                || now.pending() == Move.OFFER_CHECK
                || now.work() instanceof WorkCheck.Passes;
        return seemsFinished
                ? work.review()
                : Reply.of(Move.OFFER_CHECK, "I can go through it with you. Is it finished?");
    }

    private Reply advise() {
        List<Integer> asked = facts.askedFor(message);
        if (!asked.isEmpty()) {
            return Reply.of(Move.ANSWER, "").withFacts(asked);
        }
        String call =
                facts.bans().isEmpty() ? "That's your call." : "That's your call, within the rules: " + facts.bans();
        return now.isPlanning()
                ? Reply.of(Move.ASK_APPROACH, "How would it work here?").after(call)
                : Reply.of(Move.ANSWER, call);
    }

    private Reply shortAnswer() {
        boolean yes = message.act() == DialogueAct.YES;
        return switch (transcript.latest().move()) {
            case OFFER_CHECK -> yes ? work.review() : HintOffers.declined();
            case ANSWER -> yes ? Reply.SILENCE : Reply.of(Move.ASK_ASSUMPTION, "Sorry, could you rephrase that?");
            case ASK_FOR_BETTER -> yes ? Reply.of(Move.ANSWER, "Tell me how.") : plan.next();
            case ASK_APPROACH, CHALLENGE -> yes ? Reply.SILENCE : hints.offer();
            default -> yes ? Reply.SILENCE : statement();
        };
    }

    private Reply question() {
        // People often give an answer or a plan as a question.
        boolean answers = message.describesPlan() || !message.claim().time().isEmpty() || now.isReviewing();
        if (now.pending() == Move.FOLLOW_UP) {
            return message.describesPlan()
                            || message.isLong()
                            || message.isMostlyStatements()
                            || message.text().endsWith("ight?")
                    ? statement()
                    : rephraseFollowUp();
        }
        if (answers && facts.askedFor(message).isEmpty()) {
            return checkIn();
        }
        // A guessed fact would drop the question about the bug.
        if (now.pending() == Move.CHALLENGE
                && facts.askedFor(message).isEmpty()
                && now.work() instanceof WorkCheck.Fails fails
                && transcript.has(fails.topic())) {
            return work.challenge(fails);
        }
        Optional<Reply> answer = facts.answer(message);
        boolean aboutOwnWork =
                (message.text().endsWith("right?") && !message.isShort()) || reportsRepair(message, transcript);
        if (answer.isEmpty() && aboutOwnWork) {
            return checkIn();
        }
        return answer.orElseGet(this::unsure);
    }

    private Reply statement() {
        boolean mayRepair = now.progress().started() && !now.progress().solved() && !now.isReviewing();
        if (mayRepair && reportsRepair(message, transcript)) {
            return work.review();
        }
        if (mayRepair && message.has("fix")) {
            return Reply.of(Move.OFFER_CHECK, "Good. Do you want me to look at it?");
        }
        if (message.isTentative() && (message.isShort() || !now.isReviewing())) {
            return Reply.SILENCE;
        }

        return switch (now.pending()) {
            case ASK_FINAL_COMPLEXITY -> work.checkComplexity(message);
            case REVIEW -> work.next().after(transcript.vary("Okay.", "Thanks.", "All right."));
            case FOLLOW_UP ->
                work.next()
                        .after(transcript.vary(
                                "We'll compare notes on that afterward.", "We'll come back to that in the debrief."));
            case OFFER_CHECK -> message.has("consent") ? work.review() : HintOffers.declined();
            case OFFER_HINT -> message.has("consent") && message.has("eager") ? hints.give() : remark();
            case ASK_APPROACH, ASK_COMPLEXITY, ASK_FOR_BETTER, PROBE -> plan.next();
            case CHALLENGE -> diagnosis();
            default -> remark();
        };
    }

    private Reply diagnosis() {
        if (!message.has("denial")) {
            return Reply.of(
                    Move.GO_AHEAD,
                    transcript.vary(
                            "Okay. Make your change, and tell me when you want me to look again.",
                            "Try it, and let's see."));
        }
        return Reply.of(Move.ACKNOWLEDGE, "Test it, and compare the result with the statement.");
    }

    private Reply remark() {
        if (now.progress().solved()) {
            return transcript.has(Move.CLOSE) ? Reply.SILENCE : work.next();
        }
        if (now.isPlanning()
                && (isPlan(message, transcript)
                        || message.isOnlyAboutCosts()
                        || plan.mayBeBetterPlan()
                        || message.text().isBlank())) {
            return plan.next();
        }
        if (now.pending() == Move.ASK_ASSUMPTION
                && (message.isShort() || message.has("assumption"))
                && facts.askedFor(message).isEmpty()) {
            return Reply.of(Move.ACKNOWLEDGE, "Okay. Check that against the statement as you go.");
        }
        if (!message.claim().time().isEmpty()) {
            return plan.doubt().orElseGet(plan::repeatTime);
        }
        if (!message.claim().space().isEmpty()
                && !now.progress().stated().space().isEmpty()) {
            return Reply.of(
                    Move.ANSWER,
                    "Okay. I have " + now.progress().stated().onlySpace().sentence());
        }
        // Until they write, a whole sentence is meant for the interviewer. After that, it's a running commentary.
        boolean expectsReply = !now.progress().started()
                && message.isSentence()
                && facts.askedFor(message).isEmpty()
                && !transcript.latest().topic().equals(GO_ON);
        return expectsReply
                ? Reply.about(Move.ANSWER, GO_ON, "Okay, thanks. Keep talking me through it.")
                : Reply.SILENCE;
    }
}
