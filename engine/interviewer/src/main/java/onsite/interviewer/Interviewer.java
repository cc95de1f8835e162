package onsite.interviewer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.model.chat.request.json.JsonObjectSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Consumer;
import onsite.debrief.Timeline;
import onsite.debrief.Tool;
import onsite.exercise.text.HumanFormat;

/// One turn of a language model as the interviewer, in any kind of round. Without a tool, it takes one request.
///
/// @param conversation so far, with results, but without earlier versions of the work
/// @param left on the round's clock; negative in overtime
/// @param work the code or the drawing as it is now; may be empty
/// @param status what Onsite knows about the work and the round right now, in sentences; may be empty
public record Interviewer(
        Briefing briefing, Timeline conversation, Duration left, String work, String status, List<Tool> tools) {

    private static final int REQUESTS_MAX = 4;
    private static final int WORK_CHARACTERS_MAX = 12_000;
    private static final String INPUT = "input";
    private static final JsonMapper JSON = new JsonMapper();

    /// @param <E> what it throws when it's unavailable
    public interface Model<E extends Exception> {
        /// @param soFar gets the reply's text as far as it has come
        AiMessage reply(List<ChatMessage> messages, List<ToolSpecification> tools, Consumer<String> soFar) throws E;
    }

    /// Takes the interviewer's words.
    public interface Listener {
        /// Gets words that are still arriving.
        void preview(String soFar);

        /// Gets finished words, before any tool that the model called with them runs. They're empty for silence.
        void say(String words);

        /// False once a tool, or the candidate, has ended this conversation.
        boolean goesOn();
    }

    public Interviewer {
        tools = List.copyOf(tools);
    }

    /// @param more sentences that go before its status
    public Interviewer with(String more, List<Tool> moreTools) {
        List<Tool> all = new ArrayList<>(tools);
        all.addAll(moreTools);
        return new Interviewer(briefing, conversation, left, work, (more + " " + status).strip(), all);
    }

    /// Blocks until the model has finished. The listener hears at least one thing, if only silence.
    public <E extends Exception> void takeTurn(Model<E> model, Listener listener) throws E {
        List<ChatMessage> messages = messages();
        List<ToolSpecification> offered =
                tools.stream().map(Interviewer::specification).toList();
        boolean hasSpoken = false;
        for (int request = 1; request <= REQUESTS_MAX && listener.goesOn(); request++) {
            AiMessage reply = model.reply(List.copyOf(messages), offered, soFar -> listener.preview(spoken(soFar)));
            String words = spoken(Objects.requireNonNullElse(reply.text(), ""));
            if (!words.isEmpty()) {
                listener.say(words);
                hasSpoken = true;
            }
            if (!reply.hasToolExecutionRequests() || request == REQUESTS_MAX) {
                break;
            }
            messages.add(reply);
            for (ToolExecutionRequest call : reply.toolExecutionRequests()) {
                String result = listener.goesOn() ? run(call) : "This question is over.";
                messages.add(ToolExecutionResultMessage.from(call, result));
            }
        }
        if (!hasSpoken) {
            listener.say("");
        }
    }

    /// Without the mark for silence, or its beginning while that arrives.
    public static String spoken(String reply) {
        String words = reply.replace(Briefing.SILENCE, "").strip();
        return Briefing.SILENCE.startsWith(words) ? "" : words;
    }

    private static ToolSpecification specification(Tool tool) {
        return ToolSpecification.builder()
                .name(tool.name())
                .description(tool.usage())
                .parameters(JsonObjectSchema.builder()
                        .addStringProperty(INPUT, "Leave it out unless the description asks for one.")
                        .build())
                .build();
    }

    private String run(ToolExecutionRequest call) {
        try {
            JsonNode input = JSON.readTree(Objects.requireNonNullElse(call.arguments(), ""))
                    .path(INPUT);
            return run(call.name(), input.isContainerNode() ? input.toString() : input.asText(""));
        } catch (JsonProcessingException _) {
            return "The arguments aren't valid JSON, so the tool didn't run.";
        }
    }

    /// Runs a tool, and returns its result for the model.
    public String run(String name, String input) {
        return tools.stream()
                .filter(tool -> tool.name().equals(name))
                .findFirst()
                .map(tool -> tool.run().apply(input))
                .orElse("There's no tool called " + name + " right now.");
    }

    /// Roles alternate, and begin and end with the user, as some providers require. Only the last message changes from
    /// turn to turn.
    private List<ChatMessage> messages() {
        List<ChatMessage> messages = new ArrayList<>(List.of(SystemMessage.from(briefing.text())));
        List<String> heard = new ArrayList<>(List.of("Onsite: The round begins."));
        List<String> said = new ArrayList<>();
        for (Timeline.Entry entry : conversation.entries()) {
            if (entry.kind() == Timeline.Kind.INTERVIEWER) {
                said.add(entry.text());
                continue;
            }
            addExchange(messages, heard, said);
            heard.add(text(entry));
        }
        addExchange(messages, heard, said);
        heard.add(now());
        messages.add(UserMessage.from(String.join("\n\n", heard)));
        return messages;
    }

    private static void addExchange(List<ChatMessage> messages, List<String> heard, List<String> said) {
        if (!said.isEmpty()) {
            messages.add(UserMessage.from(String.join("\n\n", heard)));
            messages.add(AiMessage.from(String.join("\n\n", said)));
            heard.clear();
            said.clear();
        }
    }

    private static String text(Timeline.Entry entry) {
        String who = entry.isTheirs() ? "Candidate" : "Onsite";
        return who + ", at " + HumanFormat.clock(entry.moment().clock()) + ":\n" + indented(entry.text());
    }

    /// The clock, the status and the work.
    public String now() {
        var text = new StringJoiner("\n\n");
        text.add(("Onsite, now: " + timeLeft() + " " + status).strip());
        if (!work.isBlank()) {
            text.add("Their work as it is now:\n" + indented(HumanFormat.truncate(work, WORK_CHARACTERS_MAX)));
        }
        return text.toString();
    }

    /// As a sentence.
    public String timeLeft() {
        long minutes = Math.ceilDiv(left.toSeconds(), 60);
        return minutes > 0 ? "The round has " + HumanFormat.count(minutes, "minute") + " left." : "The time is up.";
    }

    /// So that nothing in it can pass for a line of Onsite's.
    private static String indented(String text) {
        return text.replaceAll("\\R", "\n").stripTrailing().indent(4).stripTrailing();
    }
}
