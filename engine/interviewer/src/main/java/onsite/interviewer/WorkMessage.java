package onsite.interviewer;

/// A message about a piece of work, with what it claims.
///
/// @param claimed the complexity of the whole solution, as far as it states one
/// @param plan whether it describes one
public record WorkMessage(CandidateMessage wording, Costs claimed, boolean plan) {
    static final WorkMessage NONE = new WorkMessage(CandidateMessage.of(""), Costs.NONE, false);

    private static final int PLAN_CHARACTERS_MIN = 150;

    public static WorkMessage of(CandidateMessage wording, Situation now) {
        // A follow-up is another problem, with another complexity.
        if (now.transcript().has(Move.FOLLOW_UP)) {
            return new WorkMessage(wording, Costs.NONE, false);
        }
        boolean plan = BuiltInInterviewer.isPlan(wording, now.transcript()) || concludesThinking(wording, now);
        return new WorkMessage(wording, claimed(wording, now), plan);
    }

    /// Whoever thinks aloud at length and then checks in has given their plan, however they worded it.
    private static boolean concludesThinking(CandidateMessage message, Situation now) {
        boolean checksIn = message.act() == DialogueAct.READY
                || message.act() == DialogueAct.CHECK_IN
                || message.act() == DialogueAct.DONE;
        int explained = now.transcript().withoutAsides().lines().stream()
                .filter(Line::byCandidate)
                .mapToInt(line -> line.words().length())
                .sum();
        return checksIn && explained >= PLAN_CHARACTERS_MIN && !now.progress().planned();
    }

    /// A remark such as "this loop is linear" isn't a claim about the whole solution, and neither is a question.
    private static Costs claimed(CandidateMessage message, Situation now) {
        boolean asked = now.pending() == Move.ASK_COMPLEXITY || now.pending() == Move.ASK_FINAL_COMPLEXITY;
        boolean inPassing =
                now.transcript().has(Move.GO_AHEAD) && message.act() == DialogueAct.STATEMENT && !message.sumsUp();
        boolean onlyAsks = message.act() == DialogueAct.QUESTION && !message.describesPlan();
        if (!asked && (inPassing || onlyAsks || message.isTentative())) {
            return Costs.NONE;
        }
        ComplexityClaim claim = now.pending() == Move.ASK_FINAL_COMPLEXITY
                ? ComplexityClaim.aboutCode(message.text())
                : message.claim();
        return now.brief().complexity().map(goal -> Costs.of(claim, goal)).orElse(Costs.NONE);
    }

    boolean claims() {
        return !claimed.equals(Costs.NONE);
    }
}
