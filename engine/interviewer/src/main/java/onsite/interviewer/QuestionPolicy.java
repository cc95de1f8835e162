package onsite.interviewer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.rubrics.Turn;
import onsite.rubrics.Turn.Probe;
import onsite.rubrics.TurnRequest;

/// Conducts a round in which the candidate answers a question in words. Speech arrives in pieces, which grow into one
/// message until the interviewer replies.
public final class QuestionPolicy implements InterviewPolicy {
    private static final String NO_HINTS =
            "I have no hints for this one. Take your time, and start with what you know.";

    private static final int JOINED_CHARACTERS_MAX = 20_000;

    /// These get the same reply in every round.
    private static final Set<DialogueAct> SMALL_TALK =
            Set.of(DialogueAct.ASK_MOMENT, DialogueAct.ASK_SCORE, DialogueAct.ASK_TIME_LEFT, DialogueAct.ASK_REPEAT);

    /// A model can fit its reply to these better than a rule can.
    private static final Set<DialogueAct> OPEN_ENDED = Set.of(
            DialogueAct.ASK_MEANING,
            DialogueAct.MAY_PICK_EXAMPLE,
            DialogueAct.STUCK,
            DialogueAct.QUESTION,
            DialogueAct.ASK_HINT);

    private static final Pattern AFTERTHOUGHT =
            Pattern.compile("(?i)\\b(?:one more thing|i forgot|to add|should (?:add|mention))\\b[^?]*$");
    private static final Pattern NO_QUESTIONS = Pattern.compile(
            "(?is)(no|nope|nothing|not|thanks?|that.?s (all|it)|i.?m (good|all set)|i (don.?t|have no|think))\\b[^?]*");

    private final QuestionSituation now;
    private final QuestionProber prober;
    private final Utterance said;
    private final AnswerMessage message;
    private final Optional<Line> unfinished;

    /// False during the introduction and the candidate's own questions.
    private final boolean graded;

    public QuestionPolicy(QuestionSituation now, Utterance said) {
        this.now = now;
        this.prober = new QuestionProber(now);
        this.said = said;
        this.message = said.isPause() ? new AnswerMessage(DialogueAct.DONE, true) : AnswerMessage.of(said.text());
        this.unfinished = now.transcript()
                .unfinished()
                .filter(line -> said.isPause() || line.words().length() < JOINED_CHARACTERS_MAX);
        this.graded = said.isPause() ? unfinished.filter(Line::aside).isEmpty() : isGraded(now, said.text());
    }

    private static boolean isGraded(QuestionSituation now, String text) {
        if (now.isIntroducing()) {
            return false;
        }
        return !(now.transcript().pending().topic() instanceof Topic.OwnQuestions)
                || AFTERTHOUGHT.matcher(text).find();
    }

    @Override
    public Transcript transcript() {
        return now.transcript();
    }

    @Override
    public Duration left() {
        return now.left();
    }

    @Override
    public CandidateMessage message() {
        return new CandidateMessage(said.text(), message.act(), false, ComplexityClaim.NONE);
    }

    @Override
    public boolean mayGoOn() {
        boolean goesOn = message.act() == DialogueAct.STATEMENT
                || (message.act() == DialogueAct.ACKNOWLEDGE && unfinished.isPresent());
        return said.isSpoken()
                && goesOn
                && !now.withFriend()
                && !(isClosing() && said.text().endsWith("?"));
    }

    private boolean isClosing() {
        return !graded && !now.isIntroducing();
    }

    /// Whether the message addresses the interviewer, who replies without going on to another question.
    private boolean isRemark() {
        DialogueAct act = message.act();
        boolean skipsProbe = act == DialogueAct.STUCK && now.isProbing();
        boolean isOpenEnded = OPEN_ENDED.contains(act) || act == DialogueAct.ACKNOWLEDGE;
        return !mayGoOn() && (SMALL_TALK.contains(act) || (isOpenEnded && !skipsProbe && !isClosing()));
    }

    private boolean answers() {
        return message.answers() || unfinished.isPresent();
    }

    private String joined() {
        return unfinished
                .map(line -> (line.words() + " " + said.text()).strip())
                .orElse(said.text());
    }

    @Override
    public Optional<Reply> beforeModel() {
        if (now.withFriend()) {
            return Optional.of(Reply.SILENCE);
        }
        if (isRemark()) {
            return Optional.empty();
        }
        if (!graded) {
            return Optional.of(now.isIntroducing() ? endIntroduction() : replyToOwnQuestion());
        }
        if (message.act() == DialogueAct.GIVE_UP || transcript().pending().move() == Move.CLOSE) {
            return Optional.of(close());
        }
        if (!answers() && now.answers().isEmpty()) {
            return Optional.of(Reply.of(Move.ANSWER, "I haven't heard your answer yet. Go ahead."));
        }
        if (dodgesProbe()) {
            return Optional.of(Reply.repeating(toRepeat()).after("There's one more thing I'd like to know."));
        }
        return prober.isRetold(joined()) ? Optional.of(ask(QuestionProber.ANOTHER_STORY)) : Optional.empty();
    }

    /// "Does that answer it?" doesn't.
    private boolean dodgesProbe() {
        return !answers()
                && message.act() == DialogueAct.DONE
                && said.text().endsWith("?")
                && now.isProbing()
                && !transcript().hasAnsweredPending();
    }

    private Reply endIntroduction() {
        return Reply.about(Move.OPEN, new Topic.Introduction(), joined().isEmpty() ? "" : "Thanks. Let's get started.");
    }

    /// The interviewer works nowhere, so it has no facts about a company or itself.
    private Reply replyToOwnQuestion() {
        String words = NO_QUESTIONS.matcher(joined()).matches()
                ? "Then that's all from me. Thanks for your time. You can end the round."
                : transcript()
                        .vary(
                                "I'm only a practice interviewer, so I'd have to make that up. Save it for the real"
                                        + " one. What else would you ask?",
                                "That's one for the real team, too. Ask them for a recent example. Anything else?");
        return Reply.of(Move.ANSWER, words);
    }

    private Reply close() {
        Reply onward = now.question().endsWithOwnQuestions()
                ? Reply.about(Move.CLOSE, new Topic.OwnQuestions(), "What would you like to ask me?")
                : Reply.of(Move.CLOSE, Narrator.onward(now.hasAnother()));
        return onward.after("Thanks. I have no more questions about that.");
    }

    private static Reply ask(Probe probe) {
        return Reply.about(Move.PROBE, Topic.Criterion.of(probe.topic()), probe.question());
    }

    /// The open question, rather than a remark that came after it.
    @Override
    public Line toRepeat() {
        return transcript().pending();
    }

    @Override
    public boolean asksModel() {
        return isRemark() ? graded && OPEN_ENDED.contains(message.act()) : !joined().isBlank();
    }

    @Override
    public TurnRequest request() {
        SequencedMap<String, String> topics =
                TurnRequest.topics(now.question().type().rubric(), now.level());
        prober.followUps().forEach(each -> topics.put(each.topic(), each.question()));
        topics.put(QuestionProber.CLOSE, "Once you've heard enough: Thanks.");
        var notes = new LinkedHashMap<String, String>();
        notes.put("rules", "Give no hints in this round. You have no name, team or company, so invent none.");
        notes.put("clock", SmallTalk.timeLeft(left()));
        return new TurnRequest(
                        now.question().statement(),
                        new LinkedHashMap<>(),
                        topics,
                        notes,
                        "",
                        transcript().exchanges(said.text()))
                .withLasting(Set.of(TurnRequest.TOPICS, "rules"));
    }

    @Override
    public Optional<Reply> adopt(Turn turn) {
        if (turn.movesOn()) {
            return Optional.empty();
        }
        Optional<Turn.Speech> speech = QuestionProber.speech(turn);
        if (isRemark()) {
            return speech.map(own -> Reply.of(Move.ANSWER, own.words()));
        }
        return speech.flatMap(_ -> prober.next(turn, joined())).map(QuestionPolicy::ask);
    }

    /// A candidate who draws a blank gets no offer of a hint.
    @Override
    public Optional<Reply> beforeSmallTalk(Turn turn) {
        if (turn.movesOn()) {
            return Optional.of(close());
        }
        return message.act() == DialogueAct.STUCK ? Optional.of(byRule(turn)) : Optional.empty();
    }

    @Override
    public Reply noHint() {
        return Reply.of(Move.ANSWER, now.question().isPersonal() ? rephrase() : NO_HINTS);
    }

    @Override
    public Reply byRule(Turn turn) {
        if (isRemark()) {
            return Reply.of(Move.ANSWER, remark());
        }
        return prober.next(turn, joined()).map(QuestionPolicy::ask).orElseGet(this::close);
    }

    private String remark() {
        boolean personal = now.question().isPersonal();
        return switch (message.act()) {
            case ASK_MEANING -> rephrase();
            case MAY_PICK_EXAMPLE -> "Any real example is fine, as long as you had a part in it yourself.";
            case STUCK -> transcript().vary(encourage(), "That's okay. Take a minute, or we can skip this one.");
            case QUESTION -> personal ? replyToQuestion() : "Tell me what you'd assume, and go from there.";
            default -> "";
        };
    }

    private String encourage() {
        if (now.question().asksForOpinion()) {
            return "There's no right answer. What comes to mind first?";
        }
        return now.question().isPersonal()
                ? "It doesn't have to be big or recent. What's the closest you've come to that?"
                : NO_HINTS;
    }

    private String replyToQuestion() {
        return AnswerMessage.asksForPreference(said.text())
                ? "That's up to you. I'll ask if I need more."
                : "I'm not sure what you're asking. I can repeat my question, say what I mean, or move on.";
    }

    private String rephrase() {
        if (now.isIntroducing()) {
            return "Just a minute or so on what you work on now, and what you're looking for.";
        }
        if (now.isProbing()) {
            return "I mean in what you just described. One concrete detail is enough.";
        }
        if (now.question().asksForOpinion()) {
            return "Tell me what you really think, and why. It doesn't have to be a story.";
        }
        return now.question().isPersonal()
                ? "Pick one real situation. Tell me what was going on, what you did yourself, and how it turned out."
                : "Explain it the way you would to a colleague, with an example if that helps.";
    }

    @Override
    public TurnResult conclude(Reply reply, Turn turn, String failure) {
        if (now.withFriend()) {
            return new TurnResult(new Hearing(said.text(), false, Intent.ANSWER, List.of()), reply, failure);
        }
        if (isRemark() && !turn.movesOn()) {
            // People often give a technical answer as a question: "Is it because of the lock?"
            boolean answers = message.answers()
                    || (message.act() == DialogueAct.QUESTION && !now.question().isPersonal());
            return new TurnResult(
                    new Hearing(said.text(), false, intent(graded && answers), List.of()), reply, failure);
        }
        boolean isAnswer = unfinished.map(line -> !line.aside()).orElse(graded && message.answers());
        List<Observation> observations = new ArrayList<>();
        boolean movesOn = turn.movesOn() || message.act() == DialogueAct.GIVE_UP;
        if (movesOn && reply.move() == Move.CLOSE && now.hasAnother()) {
            observations.add(new Observation.MoveOn());
        }
        return new TurnResult(
                new Hearing(joined(), unfinished.isPresent(), intent(isAnswer), observations), reply, failure);
    }

    private static Intent intent(boolean isAnswer) {
        return isAnswer ? Intent.ANSWER : Intent.ASIDE;
    }
}
