package onsite.labs.world;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Records a run's events for its [Replay]. Most runs aren't shown, and record nothing.
final class ReplayRecorder {
    private static final int ENTRIES_MAX = 3_000;
    private static final int TEXT_MAX = 300;
    private static final int FILES_MAX = 30;

    /// The total limit for field values, so that a replay still fits into an export.
    private static final int KNOWN_CHARACTERS_MAX = 1 << 20;

    private record Open(
            int at, HandlerCall call, Cluster.Cause cause, Map<String, String> changed, StringBuilder printed) {}

    private final boolean on;
    private final List<Open> steps = new ArrayList<>();
    private final List<Replay.Message> messages = new ArrayList<>();
    private final List<Replay.Event> events = new ArrayList<>();
    private final Map<String, Map<String, String>> known = new HashMap<>();
    private int knownCharacters;
    private int fullAt = Fault.FOREVER;

    ReplayRecorder(boolean on) {
        this.on = on;
    }

    boolean isOn() {
        return on;
    }

    private boolean takes(List<?> list, int now) {
        if (on && (list.size() >= ENTRIES_MAX || knownCharacters > KNOWN_CHARACTERS_MAX)) {
            fullAt = Math.min(fullAt, now);
        }
        return on && fullAt == Fault.FOREVER;
    }

    /// @return the step's index in the replay, or -1 if recording is off or the replay is full
    int called(int now, HandlerCall call, Cluster.Cause cause) {
        if (!takes(steps, now)) {
            return -1;
        }
        if (call.method().equals(HandlerCall.START)) {
            known.remove(call.server());
        }
        steps.add(new Open(now, call, cause, new LinkedHashMap<>(), new StringBuilder()));
        return steps.size() - 1;
    }

    void showed(SimulatedServer server, ServerAction action) {
        if (server.step < 0) {
            return;
        }
        Open step = steps.get(server.step);
        if (action.kind() == ServerAction.Kind.PRINT) {
            step.printed.append(action.text());
            return;
        }
        Map<String, String> fields = known.computeIfAbsent(server.name, _ -> new HashMap<>());
        if (!Objects.equals(fields.put(action.target(), action.value()), action.value())) {
            step.changed.put(action.target(), shortened(action.value()));
            knownCharacters +=
                    action.target().length() + Math.min(TEXT_MAX, action.value().length());
        }
    }

    void knows(SimulatedServer server, SimulatedService service) {
        if (on) {
            service.visibleState()
                    .forEach((field, value) -> showed(
                            server, new ServerAction(ServerAction.Kind.KNOWS, field, "", JsonValues.json(value))));
        }
    }

    /// @return the message's index in the replay, or -1 if recording is off or the replay is full
    int sent(SimulatedServer from, int now, ServerAction message, boolean again) {
        if (!takes(messages, now)) {
            return -1;
        }
        messages.add(new Replay.Message(
                from.step,
                now,
                Replay.UNDER_WAY,
                from.name,
                message.target(),
                message.method(),
                shortened(message.value()),
                again));
        return messages.size() - 1;
    }

    void arrived(int message, int now) {
        if (message >= 0) {
            messages.set(message, messages.get(message).arriving(now));
        }
    }

    void dropped(int message) {
        arrived(message, Replay.LOST);
    }

    void responded(String address, int now, String server, boolean refused, String text) {
        var kind = refused ? Replay.Event.Kind.REFUSE : Replay.Event.Kind.REPLY;
        add(now, server, kind, address, text);
    }

    /// Records a server's disk operation or log event.
    void stored(SimulatedServer server, int now, ServerAction action) {
        if (!on) {
            return;
        }
        Optional<Replay.Event.Kind> kind = switch (action.kind()) {
            case APPEND -> Optional.of(Replay.Event.Kind.APPEND);
            case WRITE -> Optional.of(Replay.Event.Kind.WRITE);
            case FULL -> Optional.of(Replay.Event.Kind.FULL);
            case READ -> Optional.of(Replay.Event.Kind.READ);
            case SYNC -> Optional.of(Replay.Event.Kind.SYNC);
            case RENAME -> Optional.of(Replay.Event.Kind.RENAME);
            case DELETE -> Optional.of(Replay.Event.Kind.DELETE);
            case LOG -> Optional.of(Replay.Event.Kind.LOG);
            default -> Optional.empty();
        };
        String offset = action.kind() == ServerAction.Kind.WRITE ? action.method() + " " : "";
        kind.ifPresent(it -> add(now, server.name, it, action.target(), offset + action.value()));
    }

    void lost(SimulatedServer server, int now, SimulatedDisk.Loss loss) {
        String bytes = loss.saved() + " " + loss.bytes();
        add(now, server.name, Replay.Event.Kind.LOSS, loss.file(), bytes);
    }

    void crashed(SimulatedServer server, int now, int until) {
        if (on) {
            Map<String, String> files = server.disk.content();
            String json = JsonValues.json(files);
            add(now, server.name, Replay.Event.Kind.CRASH, "" + until, json);
            if (json.length() > Replay.DISK_CHARACTERS_MAX) {
                files.entrySet().stream().limit(FILES_MAX).forEach(file -> {
                    String text = file.getValue().stripTrailing();
                    String end = text.substring(Math.max(0, text.length() - TEXT_MAX + 10));
                    add(
                            now,
                            server.name,
                            Replay.Event.Kind.FILE,
                            file.getKey(),
                            file.getValue().length() + " " + end);
                });
            }
        }
    }

    private void add(int now, String server, Replay.Event.Kind kind, String target, String text) {
        if (takes(events, now)) {
            events.add(new Replay.Event(kind, now, server, target, shortened(text), steps.size(), messages.size()));
        }
    }

    /// Elides the middle, because a growing value changes at its end.
    private static String shortened(String json) {
        int half = TEXT_MAX / 2;
        return json.length() <= TEXT_MAX ? json : json.substring(0, half) + "…" + json.substring(json.length() - half);
    }

    int fullAt() {
        return fullAt;
    }

    List<Replay.Step> steps() {
        return steps.stream()
                .map(it -> new Replay.Step(
                        it.at,
                        it.call.server(),
                        it.call.method(),
                        shortened(it.call.arguments()),
                        it.cause.request(),
                        it.cause.message(),
                        it.changed,
                        JsonValues.cut(it.printed.toString(), TEXT_MAX)))
                .toList();
    }

    List<Replay.Message> messages() {
        return messages;
    }

    List<Replay.Event> events() {
        return events;
    }
}
