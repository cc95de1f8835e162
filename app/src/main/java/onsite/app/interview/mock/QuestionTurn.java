package onsite.app.interview.mock;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.app.platform.modelclient.TurnDecision;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundExerciseState.Asked;
import onsite.app.platform.rounds.RoundExerciseState.Intent;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.web.HttpErrors;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.AnswerMessage;
import onsite.interviewer.AnswerMessage.Purpose;
import onsite.interviewer.Interjections;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.rubrics.Turn;

/// Has the interviewer take one turn in a question round, and stores it. Speech arrives in pieces, which grow into one
/// message until the interviewer replies.
final class QuestionTurn {
    private static final int JOINED_CHARACTERS_MAX = 20_000;
    /// A model can fit its reply to these better than a rule can.
    private static final Set<Purpose> OPEN_ENDED =
            Set.of(Purpose.MEANING, Purpose.CHOOSE_EXAMPLE, Purpose.BLANK, Purpose.QUESTION, Purpose.HINT);
    private static final Pattern AFTERTHOUGHT =
            Pattern.compile("(?i)\\b(?:one more thing|i forgot|to add|should (?:add|mention))\\b[^?]*$");

    private final RoundExerciseRequest request;
    private final RoundExerciseState item;
    private final QuestionInterviewer interviewer;
    private final InterviewConversation conversation;
    private final QuestionSmallTalk smallTalk;

    QuestionTurn(RoundExerciseRequest request) {
        Question question = request.mock()
                .question(request.item())
                .orElseThrow(() ->
                        HttpErrors.conflict("No question", "This exercise isn't a question, or no longer exists."));
        RoundState round = request.round();
        this.request = request;
        this.item = request.item();
        this.interviewer = new QuestionInterviewer(request, question);
        this.conversation = InterviewConversation.of(request.mock(), round, item);
        Duration left = Duration.ofMinutes(round.plan().minutes())
                .minus(round.used(request.mock().app().now()));
        boolean story = !question.round().isTechnical() || question.round() == RoundType.PROJECT;
        this.smallTalk = new QuestionSmallTalk(conversation.dialogue(), story, left);
    }

    /// @param text empty if the candidate answered out loud
    /// @param spoken whether more may follow after a pause
    /// @param follows whether the sender shows the interviewer's lines. Otherwise, it answers the question itself
    void hear(String text, boolean spoken, boolean follows) {
        if (request.mock().hasInterviewer(request.round())) {
            // A friend asks their own questions.
            request.add(MockEvent.Asked.typed(item.index(), text, Intent.ANSWER, Optional.empty()));
            return;
        }
        AnswerMessage message =
                item.rules().converses() ? AnswerMessage.of(text) : new AnswerMessage(Purpose.NONE, true);
        Purpose purpose = message.purpose();
        boolean graded = isGraded(text, follows);
        boolean closing = !graded && !conversation.isIntroducing();
        boolean goesOn = purpose == Purpose.NONE
                || (purpose == Purpose.FILLER && unanswered().isPresent());
        if (spoken && goesOn && !(closing && text.endsWith("?"))) {
            complete(text, graded ? Intent.ANSWER : Intent.ASIDE, saying(Move.LISTEN, "", graded));
            return;
        }
        Optional<String> remark = closing && (OPEN_ENDED.contains(purpose) || purpose == Purpose.FILLER)
                ? Optional.empty()
                : smallTalk.reply(purpose);
        // People often give a technical answer as a question: "Is it because of the lock?"
        boolean answers = message.answers() || (purpose == Purpose.QUESTION && !smallTalk.story());
        if (remark.isPresent()) {
            InterviewerReply reply = remark(text, purpose, remark.get(), graded);
            request.add(MockEvent.Asked.typed(
                    item.index(), text, graded && answers ? Intent.ANSWER : Intent.ASIDE, Optional.of(reply)));
        } else if (graded) {
            replyToAnswer(text, message);
        } else {
            replyUngraded(text);
        }
    }

    private boolean isGraded(String text, boolean follows) {
        if (conversation.isIntroducing()) {
            return !follows;
        }
        return conversation.isGraded() || AFTERTHOUGHT.matcher(text).find() || (!follows && !text.endsWith("?"));
    }

    /// Speaks up if the candidate has stopped talking, or time is short.
    ///
    /// @return whether it did
    boolean interject(boolean quiet) {
        if (request.round().paused() || request.mock().hasInterviewer(request.round())) {
            return false;
        }
        Optional<Asked> unanswered = unanswered();
        if (unanswered.isEmpty()) {
            Optional<Reply> time = Interjections.clock(conversation.dialogue(), smallTalk.left());
            time.ifPresent(reply -> request.add(new MockEvent.Said(
                    item.index(), reply.words(), Optional.of(InterviewerReply.saying(reply, "", false, "", "")))));
            return time.isPresent();
        }
        if (quiet && unanswered.get().intent() == Intent.ANSWER) {
            replyToAnswer("", new AnswerMessage(Purpose.FINISHED, true));
        } else if (quiet) {
            replyUngraded("");
        }
        return quiet;
    }

    private void replyToAnswer(String text, AnswerMessage message) {
        boolean answers = message.answers() || unanswered().isPresent();
        Intent intent = answers ? Intent.ANSWER : Intent.ASIDE;
        Move pending = conversation.dialogue().pending().move();
        if (message.purpose() == Purpose.SKIP || pending == Move.CLOSE) {
            complete(text, intent, InterviewerReply.NONE);
        } else if (!answers && item.answers().isEmpty()) {
            complete(text, intent, saying(Move.ANSWER, "I haven't heard your answer yet. Go ahead.", true));
        } else if (!answers
                && message.purpose() == Purpose.FINISHED
                && text.endsWith("?")
                && pending == Move.PROBE
                && !hasAnsweredProbe()) {
            complete(text, intent, repeat("There's one more thing I'd like to know. "));
        } else {
            String whole = joined(text);
            complete(
                    text,
                    intent,
                    interviewer.replyTo(
                            whole,
                            () -> request.decide(
                                    whole,
                                    () -> new TurnRequests(request.mock(), request.round(), item)
                                            .after(text)
                                            .orElseThrow())));
        }
    }

    private boolean hasAnsweredProbe() {
        return item.answers().getLast().seq() > openQuestion().seq();
    }

    private void replyUngraded(String text) {
        complete(
                text,
                Intent.ASIDE,
                conversation.isIntroducing()
                        ? saying(Move.OPEN, joined(text).isEmpty() ? "" : "Thanks. Let's get started.", false)
                        : saying(Move.ANSWER, smallTalk.replyToOwnQuestion(joined(text)), false));
    }

    private InterviewerReply remark(String text, Purpose purpose, String builtIn, boolean graded) {
        if (!graded) {
            return saying(Move.ANSWER, builtIn, false);
        }
        if (purpose == Purpose.REPEAT) {
            return repeat("");
        }
        TurnDecision decision = OPEN_ENDED.contains(purpose) ? request.decide(text) : TurnDecision.PLAIN;
        Optional<String> own =
                decision.turn().flatMap(QuestionInterviewer::speech).map(Turn.Speech::words);
        return InterviewerReply.saying(
                Reply.of(Move.ANSWER, own.orElse(builtIn)),
                "",
                false,
                own.isPresent() ? decision.model() : "",
                decision.failure());
    }

    /// A model's words stay its own.
    private InterviewerReply repeat(String lead) {
        ConversationLine open = openQuestion();
        return InterviewerReply.saying(
                Reply.of(Move.ANSWER, lead + open.words()),
                "",
                false,
                item.reply(open.seq()).model(),
                "");
    }

    private ConversationLine openQuestion() {
        Move pending = conversation.dialogue().pending().move();
        return conversation.lines().reversed().stream()
                .filter(line -> line.move() == pending)
                .findFirst()
                .orElseThrow();
    }

    private InterviewerReply saying(Move move, String words, boolean graded) {
        String topic = !graded && conversation.isIntroducing() ? QuestionTranscript.INTRODUCTION : "";
        return InterviewerReply.saying(Reply.about(move, topic, words), "", false, "", "");
    }

    /// The speech that the interviewer is still listening to.
    private Optional<Asked> unanswered() {
        return item.latestAsked()
                .filter(each -> each.text().length() < JOINED_CHARACTERS_MAX
                        && item.reply(each.seq())
                                .spoken()
                                .filter(it -> it.move() == Move.LISTEN)
                                .isPresent());
    }

    private String joined(String text) {
        return unanswered().map(each -> (each.text() + " " + text).strip()).orElse(text);
    }

    /// Stores the text as the continuation of any unanswered speech.
    private void complete(String text, Intent intent, InterviewerReply reply) {
        request.add(MockEvent.Asked.typed(
                item.index(), joined(text), unanswered().map(Asked::intent).orElse(intent), Optional.of(reply)));
        unanswered().ifPresent(each -> request.add(new MockEvent.Withdrawn(item.index(), each.seq())));
    }
}
