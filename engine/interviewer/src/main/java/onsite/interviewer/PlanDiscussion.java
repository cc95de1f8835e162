package onsite.interviewer;

import java.util.Optional;
import onsite.coach.mock.StatedCost;

/// Asks for what a plan lacks, and then sends the candidate to work.
record PlanDiscussion(Situation now, CandidateMessage message) {
    private static final int COMPLEXITY_QUESTIONS_MAX = 2;

    Reply next() {
        Transcript transcript = now.transcript();
        Agenda agenda = now.brief().agenda();
        if (!now.progress().planned()) {
            return Reply.of(Move.ASK_APPROACH, agenda.askApproach())
                    .after(transcript.vary("Tell me your plan first.", "I haven't heard a plan yet."));
        }
        Optional<Reply> question = complexity().or(() -> agenda.nextProbe(Move.PROBE, agenda.before(), transcript));
        if (question.isPresent()) {
            return question.get().after(opening());
        }
        if (comparison().filter(it -> it > 0).isPresent()) {
            return Reply.of(Move.GO_AHEAD, agenda.goAhead())
                    .after("Let's start with that, and come back to the speed.");
        }
        if (comparison().filter(it -> it == 0).isPresent()) {
            return Reply.of(Move.GO_AHEAD, agenda.goAhead()).after("That would be fast enough.");
        }
        // The answer to the probe may have been a counterexample, which the rules can't read.
        String doubts = transcript.has(Move.PROBE) ? " Or, if you have doubts, tell me what you'd change." : "";
        return Reply.of(Move.GO_AHEAD, agenda.goAhead() + doubts).after("We'll see whether that holds up.");
    }

    private String opening() {
        return switch (message.act()) {
            case READY -> now.transcript().vary("One question before you do.", "One more thing first.");
            case CHECK_IN -> now.transcript().vary("Let's check.", "Let's find out.");
            default -> now.transcript().vary("Okay.", "I see.", "All right.");
        };
    }

    /// The stated time against the expected one, as in [ComplexityGoal#compare].
    private Optional<Integer> comparison() {
        return now.brief().complexity().flatMap(goal -> now.progress().time().map(goal::compare));
    }

    private Optional<Reply> complexity() {
        if (now.brief().complexity().isEmpty()) {
            return Optional.empty();
        }
        ComplexityGoal goal = now.brief().complexity().get();
        boolean isNewPlan = (now.pending() == Move.ASK_FOR_BETTER || mayBeBetterPlan())
                && message.act() == DialogueAct.STATEMENT
                && goal.readTime(message.claim()).isEmpty();
        if (isNewPlan) {
            return Optional.of(Reply.of(Move.ASK_COMPLEXITY, "What would the time complexity be then?"));
        }
        if (now.progress().time().isPresent()) {
            return doubt();
        }
        if (now.transcript().count(Move.ASK_COMPLEXITY) >= COMPLEXITY_QUESTIONS_MAX
                || now.transcript().has(Topic.Complexity.of(Topic.Doubt.UNREADABLE))) {
            return Optional.empty();
        }
        boolean tried = !message.claim().time().isEmpty() || now.pending() == Move.ASK_COMPLEXITY;
        return Optional.of(
                tried
                        ? goal.askToRestate(Move.ASK_COMPLEXITY)
                        : Reply.of(Move.ASK_COMPLEXITY, "What's the time complexity of that?" + goal.aboutN()));
    }

    /// A hint or a probe may come between "Can you do better?" and the answer.
    boolean mayBeBetterPlan() {
        Optional<Move> latest = now.transcript().replies().reversed().stream()
                .map(Line::move)
                .filter(move -> move == Move.ASK_FOR_BETTER || move == Move.ASK_COMPLEXITY)
                .findFirst();
        return latest.equals(Optional.of(Move.ASK_FOR_BETTER))
                && comparison().filter(it -> it > 0).isPresent()
                && message.isSentence();
    }

    /// A bound in passing may be about one loop, or correct the whole. Rules can't tell, so they say what stands.
    Reply repeatTime() {
        String words = now.progress()
                .time()
                .filter(_ -> now.brief().complexity().isPresent())
                .map(time -> "Okay. For the whole solution, I have %s time.".formatted(time.quoted())
                        + (isNoted(time) ? "" : " If that has changed, correct it under “What I heard.”"))
                .orElse("Okay.");
        return Reply.of(Move.ANSWER, words);
    }

    private boolean isNoted(StatedCost time) {
        return Costs.of(message.claim(), now.brief().complexity().orElseThrow())
                .statedTime()
                .equals(Optional.of(time));
    }

    /// Questions a time that isn't the expected one, once.
    Optional<Reply> doubt() {
        if (now.brief().complexity().isEmpty() || now.progress().time().isEmpty()) {
            return Optional.empty();
        }
        ComplexityGoal goal = now.brief().complexity().get();
        StatedCost stated = now.progress().time().get();
        var topic = new Topic.Complexity(Topic.Doubt.TIME, stated.growth().notation());
        String slow = stated.isPlain() ? goal.time().words(goal.time().read(stated.growth())) : stated.quoted();
        Reply doubt = goal.compare(stated) < 0
                ? Reply.about(
                        Move.ASK_COMPLEXITY,
                        topic,
                        "Are you sure that's " + stated.quoted() + "? Count the steps again." + goal.aboutN())
                : Reply.about(Move.ASK_FOR_BETTER, topic, "Can you do better than " + slow + "?");
        return goal.compare(stated) == 0
                        || goal.mayBeMisheard(stated, message)
                        || now.transcript().has(doubt.move(), doubt.topic())
                ? Optional.empty()
                : Optional.of(doubt);
    }
}
