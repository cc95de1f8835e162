package onsite.app.interview.mock;

import java.time.Duration;
import java.util.Optional;
import onsite.interviewer.AnswerMessage;
import onsite.interviewer.Dialogue;
import onsite.interviewer.DialogueAct;
import onsite.interviewer.Move;
import onsite.interviewer.SmallTalk;

/// The built-in replies to whatever isn't an answer in a question round.
///
/// @param story whether the question is about the candidate's own experience
/// @param left on the round's clock
record QuestionSmallTalk(Dialogue dialogue, boolean story, Duration left) {
    static final String NO_HINTS = "I have no hints for this one. Take your time, and start with what you know.";
    private static final String ANY_EXAMPLE =
            "It doesn't have to be big or recent. What's the closest you've come to that?";

    /// Empty if the interviewer should go on to its next question.
    Optional<String> reply(AnswerMessage.Purpose purpose) {
        return switch (purpose) {
            case MOMENT -> SmallTalk.reply(DialogueAct.ASK_MOMENT, dialogue, left);
            case SCORE -> SmallTalk.reply(DialogueAct.ASK_SCORE, dialogue, left);
            case TIME_LEFT -> Optional.of(SmallTalk.timeLeft(left));
            case REPEAT -> Optional.of(dialogue.pending().words());
            case MEANING -> Optional.of(rephrase());
            case CHOOSE_EXAMPLE -> Optional.of("Any real example is fine, as long as you had a part in it yourself.");
            case HINT -> Optional.of(story ? rephrase() : NO_HINTS);
            case BLANK ->
                isProbing()
                        ? Optional.empty()
                        : Optional.of(dialogue.vary(
                                story ? ANY_EXAMPLE : NO_HINTS,
                                "That's okay. Take a minute, or we can skip this one."));
            case QUESTION ->
                Optional.of(
                        story
                                ? "That's up to you. I'll ask if I need more."
                                : "Tell me what you'd assume, and go from there.");
            case FILLER -> Optional.of("");
            case FINISHED, SKIP, NONE -> Optional.empty();
        };
    }

    private boolean isProbing() {
        return dialogue.pending().move() == Move.PROBE;
    }

    private String rephrase() {
        if (dialogue.pending().topic().equals(QuestionTranscript.INTRODUCTION)) {
            return "Just a minute or so on what you work on now, and what you're looking for.";
        }
        if (isProbing()) {
            return "I mean in what you just described. One concrete detail is enough.";
        }
        return story
                ? "Pick one real situation. Tell me what was going on, what you did yourself, and how it turned out."
                : "Explain it the way you would to a colleague, with an example if that helps.";
    }

    /// The interviewer works nowhere, so it has no facts about a company or itself.
    String replyToOwnQuestion(String text) {
        boolean declines = text.matches(
                "(?is)(no|nope|nothing|not|thanks?|that.?s (all|it)|i.?m (good|all set)|i (don.?t|have no|think))\\b[^?]*");
        return declines
                ? "Then that's all from me. Thanks for your time. You can end the round."
                : dialogue.vary(
                        "I'm only a practice interviewer, so I'd have to make that up. Save it for the real one. What else would you ask?",
                        "That's one for the real team, too. Ask them for a recent example. Anything else?");
    }
}
