package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.labs.world.Replay;

/// Accumulates the lines of a story, and the spans that cover several lines.
final class NarrativeBuilder {
    /// The end of a span that lasts until the story is over.
    static final int NEVER = Integer.MAX_VALUE;

    /// A server's condition over a range of lines.
    record Span(Kind kind, String server, int from, int to) {
        enum Kind {
            CUT,
            DOWN,
            PAUSED,
            /// A client is waiting for the server.
            ASKED
        }
    }

    /// A narration step, scheduled for when the story reaches this time.
    record Due(int at, Runnable tell) {}

    private record Key(Span.Kind kind, String server, Object why) {}

    final List<String> lanes;
    final List<NarrativeLine> lines = new ArrayList<>();
    private final List<Span> spans = new ArrayList<>();
    private final Map<Key, Integer> open = new LinkedHashMap<>();
    private final Map<String, Integer> latest = new HashMap<>();

    NarrativeBuilder(Replay replay) {
        lanes = Stream.concat(replay.servers().stream(), replay.services().stream())
                .toList();
    }

    NarrativeLine add(int at, String topic) {
        lines.add(new NarrativeLine(lines.size(), at, topic));
        return lines.getLast();
    }

    /// The last line, if it has the same topic and time.
    Optional<NarrativeLine> same(int at, String topic) {
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(lines.getLast()).filter(it -> it.at == at && it.topic.equals(topic));
    }

    /// Adds a server to the line shared by all servers that do this at the same time.
    ///
    /// @param one the sentence for one server; `many` is for several
    NarrativeLine together(int at, String topic, String server, String one, String many) {
        NarrativeLine line = same(at, topic).orElseGet(() -> add(at, topic));
        involve(server, line);
        return line.sayInstead(StyledText.of(line.servers.size() == 1 ? one : many, names(line.servers)));
    }

    void involve(String server, NarrativeLine line) {
        latest.merge(server, line.number, Math::max);
        if (!line.servers.contains(server)) {
            line.servers.add(server);
        }
    }

    /// Whether no later line is about this server.
    boolean isQuietSince(String server, NarrativeLine line) {
        return latest.getOrDefault(server, -1) <= line.number;
    }

    /// @param why distinguishes spans of the same kind
    void begin(Span.Kind kind, String server, Object why, NarrativeLine line) {
        open.putIfAbsent(new Key(kind, server, why), line.number);
    }

    /// Ends the spans of a server, or those with this reason.
    void end(Span.Kind kind, Object serverOrWhy, NarrativeLine line) {
        open.entrySet().removeIf(each -> {
            Key key = each.getKey();
            boolean ends = key.kind == kind && (key.server.equals(serverOrWhy) || key.why.equals(serverOrWhy));
            if (ends) {
                spans.add(new Span(kind, key.server, each.getValue(), line.number));
            }
            return ends;
        });
    }

    boolean is(Span.Kind kind, String server) {
        return open.keySet().stream().anyMatch(key -> key.kind == kind && key.server.equals(server));
    }

    List<Span> spans() {
        var all = new ArrayList<>(spans);
        open.forEach((key, from) -> all.add(new Span(key.kind, key.server, from, NEVER)));
        return all;
    }

    /// Such as `n1, n2 and n4`, in the order of the lanes.
    String names(Collection<String> servers) {
        return HumanFormat.list(lanes.stream().filter(servers::contains).toList());
    }
}
