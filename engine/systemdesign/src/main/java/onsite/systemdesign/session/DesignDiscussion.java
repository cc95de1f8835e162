package onsite.systemdesign.session;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.systemdesign.DeepDiveQuestion;

/// Tracks the deep dives that were asked, and which step or deep dive was open during each message.
public final class DesignDiscussion {
    public static final String API = "api";
    public static final String DATA = "data";

    public static final String API_QUESTION =
            "What's your API? For each call, say what goes in, what comes back, and how it can fail.";
    public static final String DATA_QUESTION =
            "What are your tables and their keys? Say which kind of database you'd use, and why.";

    /// @param dive the id of the deep dive that was open, an `Invariant.topic`, or empty
    /// @param asks whether it's an older message that only asked for something
    /// @param noticed the topics that an older message covered for the first time
    public record Message(String text, DesignPhase phase, String dive, boolean asks, Set<String> noticed) {}

    private final List<Message> messages = new ArrayList<>();
    private final Map<String, DeepDiveQuestion> dives = new LinkedHashMap<>();
    private final Set<String> noticed = new HashSet<>();

    public List<Message> messages() {
        return List.copyOf(messages);
    }

    /// As they were worded, in the order in which they were first asked.
    public List<DeepDiveQuestion> dives() {
        return List.copyOf(dives.values());
    }

    public boolean wasAsked(DeepDiveQuestion dive) {
        return dives.containsKey(dive.id());
    }

    /// The candidate's explanations, one a line.
    String said(Predicate<Message> which) {
        return messages.stream()
                .filter(it -> !it.asks() && which.test(it))
                .map(Message::text)
                .collect(Collectors.joining("\n"));
    }

    void ask(DeepDiveQuestion dive) {
        dives.putIfAbsent(dive.id(), dive);
    }

    /// @param dive the id of the open deep dive, or empty
    void hear(DesignEvent.Talk talk, DesignPhase phase, String dive) {
        Set<String> fresh = talk.covered().stream().filter(noticed::add).collect(Collectors.toSet());
        messages.add(new Message(talk.text(), phase, dive, !talk.explains(), fresh));
    }
}
