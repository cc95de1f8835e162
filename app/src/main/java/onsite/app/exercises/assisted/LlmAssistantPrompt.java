package onsite.app.exercises.assisted;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import onsite.app.platform.modelclient.LanguageModelClient.Message;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.codebase.assisted.round.AssistedStep;

/// Builds the prompt for the candidate's own language model.
///
/// The prompt has the files that the candidate sees, the tasks so far, the latest visible test results, and the model's
/// own part of the conversation. It never has hidden tests or scripted proposals.
final class LlmAssistantPrompt {
    private static final int MESSAGES_MAX = 12;
    private static final String FORMAT = """
            You are a coding assistant in a programming interview. Answer briefly.
            To propose a change, write one block like this for each place. Copy whole lines exactly.

            FILE: name of the file
            <<<<<<< SEARCH
            the lines to replace
            =======
            the new lines
            >>>>>>> REPLACE

            You can't change the given tests.
            """;

    private LlmAssistantPrompt() {}

    /// Whether the candidate's code may be sent to this server.
    static boolean isAllowed(AssistedRound round, LlmEndpoint server) {
        return server.isOnThisMachine()
                || round.events(AssistedEvent.Allowed.class)
                        .anyMatch(allowed -> allowed.address().equals(server.serverDigest()));
    }

    /// The system prompt and the recent chat history, which precede the candidate's next request.
    static List<Message> messages(AssistedRound round) {
        List<Message> said = round.steps().stream()
                .filter(step -> !step.model().isEmpty())
                .map(step -> new Message(step.is(AssistedEvent.Asked.class) ? "user" : "assistant", step.text()))
                .toList();
        var messages = new ArrayList<>(List.of(new Message("system", situation(round))));
        said.stream()
                .skip(Math.max(0, said.size() - MESSAGES_MAX))
                .dropWhile(message -> !message.role().equals("user"))
                .forEach(messages::add);
        return messages;
    }

    private static String situation(AssistedRound round) {
        AssistedExercise exercise = round.exercise();
        var text = new StringBuilder(exercise.readme());
        for (int stage = 1; stage <= round.stage(); stage++) {
            text.append(stage == round.stage() ? "\n# The task\n" : "\n# An earlier task\n")
                    .append(exercise.stage(stage).task());
        }
        var files = new TreeMap<>(round.files());
        files.putAll(exercise.given(round.stage()));
        files.remove(exercise.dialect().runner());
        files.forEach((name, code) -> text.append("\n\n# " + name + "\n```\n" + code + "```"));
        round.lastTested()
                .flatMap(AssistedStep::testRun)
                .ifPresent(run -> text.append("\n\n# The last run of the tests\n")
                        .append(String.join("\n", AssistedRoundFormatter.tests(run))));
        // The instructions come last, because a server with a small context drops the start.
        return text + "\n\n# Your job\n" + FORMAT + "New tests go into "
                + exercise.dialect().ownTests() + ".";
    }
}
