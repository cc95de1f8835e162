package onsite.app.interview.room;

import java.util.Optional;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.rounds.Conversation;

/// The view model of a conversation: who interviews, and what the candidate can ask for.
///
/// @param model the name of the one in Setup, if it interviews
/// @param whyGuided why that model doesn't, as a sentence
/// @param isGuided whether nobody answers messages right now
/// @param isSpeaking whether the model's reply is arriving
/// @param isDue whether the model has yet to react to a verdict
/// @param takesMessages false for a question, which has a box of its own
/// @param hasProbe whether a prepared question is left
/// @param canCheck whether the judge can try a draft that may still change the result
public record TalkView(
        Conversation conversation,
        Optional<String> model,
        Optional<String> whyGuided,
        boolean isHeldByApp,
        boolean isGuided,
        boolean isSpeaking,
        boolean isDue,
        boolean takesMessages,
        boolean hasProbe,
        boolean canCheck) {
    static TalkView of(RoundRunner runner) {
        Conversation conversation = runner.conversation();
        Optional<ExerciseConversation> inRound = runner.inRound();
        boolean isHeldByApp = runner.isHeldByApp();
        ModelAccess access = runner.mock().app().model(runner.mock().user());
        Optional<String> model = isHeldByApp ? Optional.empty() : access.interviewerName();
        boolean isSpeaking = model.isPresent() && (runner.turns().isSpeaking() || isStale(runner));
        boolean isGuided = !isHeldByApp && (model.isEmpty() || runner.isModelDown());
        return new TalkView(
                conversation,
                model,
                access.whyGuided(),
                isHeldByApp,
                isGuided,
                isSpeaking,
                model.isPresent()
                        && !isSpeaking
                        && inRound.filter(ExerciseConversation::hasNewVerdict).isPresent(),
                inRound.map(it -> it.brief().isPresent()).orElse(true),
                isGuided && conversation.nextProbe().isPresent(),
                isGuided
                        && inRound.filter(it -> it.canCheck() && !it.work().isSolved())
                                .isPresent());
    }

    /// A turn may have ended since the round was read. The page then asks once more, and gets its words.
    private static boolean isStale(RoundRunner runner) {
        int events = runner.conversation().mark().events();
        return runner.reloaded()
                .filter(now -> now.conversation().mark().events() == events)
                .isEmpty();
    }

    boolean isLedByModel() {
        return model.isPresent() && !isGuided;
    }
}
