package onsite.app.platform.modelclient;

import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.debrief.Moment;
import onsite.debrief.Timeline;
import onsite.debrief.Tool;
import onsite.exercise.interview.Level;
import onsite.interviewer.Briefing;
import onsite.interviewer.Interviewer;

/// A typical turn of the interviewer. Setup shows it, and tests a model with it. Its exercise isn't one of Onsite's,
/// because it shows the approach.
public final class SampleTurn {

    private static final String TOOL = "run_sample_tests";

    private static final Briefing BRIEFING = new Briefing(
            "This is a coding round. Have them explain an approach before they write code.",
            Level.SENIOR,
            Optional.empty(),
            "Given the lines of a log, return the time of the latest error.",
            List.of(
                    "Can the log be empty? The log has at least one line.",
                    "Do the lines come in order? The lines come in no particular order."),
            "Go through the lines once, and keep the largest timestamp of an error.");

    private static final Timeline CONVERSATION = new Timeline(List.of(
            said(Timeline.Kind.INTERVIEWER, 3, "Go ahead and write it."),
            said(Timeline.Kind.CANDIDATE, 6, "I'm done. Could you run the tests?")));

    private SampleTurn() {}

    private static Timeline.Entry said(Timeline.Kind kind, int minute, String text) {
        return new Timeline.Entry(kind, new Moment(0, Instant.EPOCH, Duration.ofMinutes(minute)), text);
    }

    private static Interviewer interviewer(Runnable onCall) {
        var tool = new Tool(TOOL, "Runs the tests on their code.", _ -> {
            onCall.run();
            return "All 12 tests pass.";
        });
        return new Interviewer(
                BRIEFING,
                CONVERSATION,
                Duration.ofMinutes(39),
                "def latest_error(lines):\n    return max(line.time for line in lines if line.is_error)",
                "Their code hasn't run yet. Call the tool " + TOOL + " now, before you reply.",
                List.of(tool));
    }

    /// The request's messages, as plain text.
    public static String text() {
        List<ChatMessage> sent = new ArrayList<>();
        interviewer(() -> {})
                .takeTurn(
                        (messages, _, _) -> {
                            sent.addAll(messages);
                            return AiMessage.from("");
                        },
                        new Unheard());
        return sent.stream().map(ModelRequest::text).collect(Collectors.joining("\n\n"));
    }

    /// Has the model take the turn, as in a round.
    ///
    /// @return whether it called the tool, and took its result
    static boolean callsTool(LanguageModelClient model) throws Unavailable {
        var hasCalled = new AtomicBoolean();
        try {
            interviewer(() -> hasCalled.set(true)).takeTurn(model::turn, new Unheard());
        } catch (Unavailable e) {
            if (!model.profile().lacksTools()) {
                throw e;
            }
        }
        return hasCalled.get() && !model.profile().lacksTools();
    }

    /// Whether the model can reply with JSON, as the tutor's has to.
    static boolean writesJson(LanguageModelClient model) throws Unavailable {
        String request = "Reply with only this JSON object: {\"ready\": true}";
        return model.reply(List.of(new Message("user", request)), ReplyFormat.JSON)
                .matches("(?s).*\\{\\s*\"ready\"\\s*:.*}.*");
    }

    private static final class Unheard implements Interviewer.Listener {
        @Override
        public void preview(String soFar) {}

        @Override
        public void say(String words) {}

        @Override
        public boolean goesOn() {
            return true;
        }
    }
}
