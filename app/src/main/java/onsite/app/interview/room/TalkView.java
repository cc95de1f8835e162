package onsite.app.interview.room;

import java.util.Optional;
import onsite.app.interview.conversation.InterviewConversation;
import onsite.app.platform.modelclient.ModelAccess;

/// The view model of who interviews, and of what the candidate can ask for.
///
/// @param model the name of the one in Setup, if it interviews
/// @param whyGuided why that model doesn't, as a sentence
/// @param isGuided whether nobody answers messages right now
/// @param isSpeaking whether the model's reply is arriving
/// @param isDue whether the model has yet to react to a verdict
/// @param hasProbe whether a prepared question is left
/// @param canCheck whether the judge can try a draft that may still change the result
public record TalkView(
        Optional<String> model,
        Optional<String> whyGuided,
        boolean isGuided,
        boolean isSpeaking,
        boolean isDue,
        boolean hasProbe,
        boolean canCheck) {

    static TalkView of(ExerciseTalk talk) {
        InterviewConversation conversation = talk.conversation();
        boolean isOthers = talk.mock().isWithFriend(talk.round()) || conversation.isHeldByApp();
        ModelAccess access = talk.seat().access();
        Optional<String> model = access.interviewerName().filter(_ -> !isOthers);
        // A turn may have ended since the round was read. The page then asks once more, and gets its words.
        boolean isSpeaking = model.isPresent() && (talk.seat().isSpeaking() || talk.isStale());
        boolean isGuided = !isOthers && (model.isEmpty() || conversation.isModelDown());
        return new TalkView(
                model,
                access.whyBuiltIn().filter(_ -> !isOthers),
                isGuided,
                isSpeaking,
                model.isPresent() && !isSpeaking && conversation.hasNewVerdict(),
                isGuided && talk.nextProbe().isPresent(),
                isGuided && talk.canCheck() && !talk.work().isSolved());
    }
}
