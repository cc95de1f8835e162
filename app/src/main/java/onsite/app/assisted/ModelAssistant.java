package onsite.app.assisted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.app.models.LanguageModelClient.Message;
import onsite.app.models.ModelServer;
import onsite.app.submissions.EditorCode;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.AssistedExercise.Code;
import onsite.codebase.assisted.Proposal;
import onsite.codebase.assisted.TestRun;

/// Builds the prompt for the candidate's own language model, and parses its replies into proposals.
///
/// The prompt has the files that the candidate sees, the tasks so far, the latest visible test results, and the model's
/// own part of the conversation. It never has hidden tests or scripted proposals.
final class ModelAssistant {
    static final int TOKENS_MAX = 3_000;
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
    private static final Pattern BLOCK = Pattern.compile(
            "(?m)^(?:```\\w*\\n)?\\W{0,4}(?:FILE\\W{1,6})?(\\w+\\.\\w+)\\W{0,4}\\n(?:```\\w*\\n)?<{5,9} ?SEARCH *\\n"
                    + "((?s:.*?))^={5,9} *\\n((?s:.*?))^>{5,9} ?REPLACE *$(?:\\n```$)?");

    private ModelAssistant() {}

    /// Whether the candidate's code may be sent to this server.
    static boolean isAllowed(AssistedRound round, ModelServer server) {
        return server.isOnThisMachine()
                || round.all(AssistedStep.Event.ALLOWED)
                        .anyMatch(step ->
                                step.get("address").equals(server.address().toString()));
    }

    /// The system prompt and the recent chat history, which precede the candidate's next request.
    static List<Message> messages(AssistedRound round) {
        List<Message> said = round.steps().stream()
                .filter(step -> !step.get("model").isEmpty())
                .map(step ->
                        new Message(step.event() == AssistedStep.Event.ASKED ? "user" : "assistant", step.get("text")))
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
        var text = new StringBuilder(
                FORMAT + "New tests go into " + exercise.dialect().ownTests() + ".\n");
        text.append('\n').append(exercise.readme());
        for (int stage = 1; stage <= round.stage(); stage++) {
            text.append(stage == round.stage() ? "\n# The task\n" : "\n# An earlier task\n")
                    .append(exercise.stage(stage).task());
        }
        var files = new TreeMap<>(round.files());
        files.putAll(exercise.given(round.stage()));
        files.remove(exercise.dialect().runner());
        files.forEach((name, code) -> text.append("\n\n# " + name + "\n```\n" + code + "```"));
        round.lastTested()
                .flatMap(step -> step.json(TestRun.class))
                .ifPresent(run -> text.append("\n\n# The last run of the tests\n")
                        .append(String.join("\n", AssistedRoundFormatter.tests(run))));
        return text.toString();
    }

    /// Empty if the reply changes nothing that the candidate may change.
    static Optional<Proposal> proposal(AssistedExercise exercise, String reply) {
        String text = reply.replace("\r\n", "\n");
        List<Proposal.Replacement> edits = BLOCK.matcher(text)
                .results()
                .map(block -> new Proposal.Replacement(
                        block.group(1), new Code(block.group(2)), List.of(), new Code(block.group(3))))
                .toList();
        if (edits.isEmpty() || !edits.stream().allMatch(edit -> isOwn(exercise, edit.file()))) {
            return Optional.empty();
        }
        List<String> files =
                edits.stream().map(Proposal.Replacement::file).distinct().toList();
        return Optional.of(new Proposal(
                "model",
                "model",
                1,
                "A change to " + String.join(", ", files),
                List.of(),
                BLOCK.matcher(text).replaceAll("").strip(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                edits));
    }

    private static boolean isOwn(AssistedExercise exercise, String name) {
        // The browser editor accepts fewer file names than a folder does.
        return EditorCode.files(EditorCode.join(exercise.own(Map.of(name, "")))).containsKey(name);
    }
}
