package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.exercises.labs.NarrativeBuilder.Due;
import onsite.app.exercises.labs.NarrativeBuilder.Span;
import onsite.app.exercises.labs.NarrativeLine.Mark;
import onsite.app.exercises.labs.NarrativeLine.Weight;
import onsite.app.exercises.labs.StyledText.Tone;
import onsite.app.platform.text.TextLayout;
import onsite.labs.world.CompletedRequest.Outcome;
import onsite.labs.world.Fault;
import onsite.labs.world.Replay;
import onsite.labs.world.Replay.Asked;
import onsite.labs.world.Replay.Event;

/// Narrates client requests and their responses.
final class ClientNarrator {
    private static final int RESULT_MAX = 60;
    private static final int LABEL_MAX = 7;

    private final Replay replay;
    private final NarrativeBuilder storyline;
    private final Map<String, Asked> all = new HashMap<>();

    /// The time at which a server first handled each request.
    private final Map<String, Integer> reached = new HashMap<>();

    /// The server that currently has each request.
    private final Map<String, String> servers = new HashMap<>();

    private final Set<String> answered = new HashSet<>();

    /// The methods that return a value.
    private final Set<String> returning = new HashSet<>();

    ClientNarrator(Replay replay, List<ServerHandlerStep> turns, NarrativeBuilder storyline) {
        this.replay = replay;
        this.storyline = storyline;
        for (Asked asked : replay.requests()) {
            all.put(asked.address(), asked);
            if (!asked.result().equals("null")) {
                returning.add(asked.method());
            }
        }
        turns.forEach(turn -> of(turn).ifPresent(it -> reached.putIfAbsent(it.address(), turn.at())));
    }

    /// The request that causes a turn.
    Optional<Asked> of(ServerHandlerStep turn) {
        return turn.cause() == ServerHandlerStep.Cause.DOWN
                ? Optional.ofNullable(all.get(turn.events().getFirst().target()))
                : turn.step().map(step -> all.get(step.request()));
    }

    /// Schedules the client events that no [ServerHandlerStep] covers: a request waits, a client times out, or the
    /// recording has ended.
    List<Due> due() {
        var due = new ArrayList<Due>();
        for (Asked asked : replay.requests()) {
            if (reached.getOrDefault(asked.address(), NarrativeBuilder.NEVER) > asked.start() + 1) {
                due.add(new Due(asked.start(), () -> begin(asked, storyline.add(asked.start(), "ask"), ".")));
            }
            if (!isHeardAtOnce(asked)) {
                due.add(new Due(asked.end(), () -> end(asked)));
            }
        }
        return due;
    }

    /// Whether the client gets the response immediately. The responding turn then narrates it, and nothing may come
    /// before that.
    private boolean isHeardAtOnce(Asked asked) {
        return replay.events().stream()
                .filter(it -> it.at() == asked.end() && it.target().equals(asked.address()))
                .anyMatch(it -> it.kind() == Event.Kind.REPLY
                        ? asked.outcome() == Outcome.OK
                        : it.kind() == Event.Kind.REFUSE && asked.outcome() == Outcome.REFUSED);
    }

    private static StyledText call(Asked asked) {
        return StyledText.call(asked.method(), asked.arguments());
    }

    private static StyledText whose(Asked asked) {
        return StyledText.of("client {}'s {}", asked.client(), call(asked));
    }

    private static Weight weight(Asked asked) {
        return asked.wrong() ? Weight.ESSENTIAL : Weight.NEWS;
    }

    private void begin(Asked asked, NarrativeLine line, String ending) {
        line.say(StyledText.of("Client {} sends {} to {}{}", asked.client(), call(asked), asked.server(), ending));
        line.weigh(weight(asked)).requests++;
        await(asked, asked.server(), line);
    }

    private void await(Asked asked, String server, NarrativeLine line) {
        if (!server.equals(servers.put(asked.address(), server))) {
            line.marks.add(new Mark(server, TextLayout.cut(asked.method(), LABEL_MAX + 2), Mark.Kind.USUAL));
        }
        storyline.involve(server, line);
        if (!answered.contains(asked.address())) {
            storyline.begin(Span.Kind.ASKED, server, asked.address(), line);
        }
    }

    /// A request reaches a server, which may be down.
    void arrive(Asked asked, ServerHandlerStep turn, NarrativeLine line) {
        boolean down = turn.cause() == ServerHandlerStep.Cause.DOWN;
        if (!servers.containsKey(asked.address())) {
            begin(asked, line, down ? ", which is down." : ".");
        } else {
            line.say(
                    down
                            ? StyledText.of("Client {} tries {}, which is down.", asked.client(), turn.server())
                            : StyledText.of("{} gets {}.", turn.server(), whose(asked)));
            await(asked, turn.server(), line);
        }
        if (down) {
            storyline.end(Span.Kind.ASKED, asked.address(), line);
            if (asked.outcome() == Outcome.REFUSED) {
                conclude(asked, line, "no");
            }
        }
    }

    /// Whether the client receives this response. Only the first one counts, and only while the client is waiting.
    boolean counts(Event response) {
        Asked asked = all.get(response.target());
        return asked != null
                && !answered.contains(asked.address())
                && (response.kind() == Event.Kind.REFUSE || asked.outcome() == Outcome.OK);
    }

    /// @param cause the request that the preceding sentence is about
    void respond(Event response, Optional<Asked> cause, NarrativeLine line) {
        Asked asked = all.get(response.target());
        if (asked == null || !counts(response)) {
            return;
        }
        boolean atOnce = cause.equals(Optional.of(asked));
        String server = response.server();
        storyline.end(Span.Kind.ASKED, asked.address(), line);
        if (response.kind() == Event.Kind.REFUSE) {
            String why = response.text().isBlank() ? "." : ": “" + TextLayout.cut(response.text(), RESULT_MAX) + "”";
            StyledText words = StyledText.of("{} refuses {}{}", server, atOnce ? "it" : whose(asked), why);
            boolean isLast = asked.outcome() == Outcome.REFUSED;
            line.say(isLast ? marked(asked, words) : words);
            if (isLast) {
                conclude(asked, line, "no");
            }
            return;
        }
        StyledText words = hasValue(asked)
                ? StyledText.of(
                        "{} returns {}{}.", server, result(asked), atOnce ? "" : StyledText.of(" for {}", whose(asked)))
                : StyledText.of("{} replies{}.", server, atOnce ? "" : StyledText.of(" to {}", whose(asked)));
        line.say(marked(asked, words));
        servers.put(asked.address(), server);
        conclude(asked, line, hasValue(asked) ? StyledText.value(asked.result()) : "✓");
    }

    private boolean hasValue(Asked asked) {
        return returning.contains(asked.method()) || asked.offending();
    }

    private static StyledText result(Asked asked) {
        return StyledText.code(
                TextLayout.cut(StyledText.value(asked.result()), asked.wrong() ? Integer.MAX_VALUE : RESULT_MAX));
    }

    private static StyledText marked(Asked asked, StyledText words) {
        return asked.wrong() ? words.in(Tone.WRONG) : words;
    }

    private void conclude(Asked asked, NarrativeLine line, String label) {
        answered.add(asked.address());
        line.weigh(weight(asked));
        String server = servers.getOrDefault(asked.address(), asked.server());
        Mark.Kind kind = asked.offending() ? Mark.Kind.OFFENDING : asked.wrong() ? Mark.Kind.EVIDENCE : Mark.Kind.USUAL;
        line.marks.removeIf(mark -> mark.server().equals(server));
        line.marks.add(new Mark(server, label.length() > LABEL_MAX ? "…" : label, kind));
    }

    private void end(Asked asked) {
        // If a server ends the run, the waiting clients haven't timed out.
        boolean cutShort = asked.outcome() == Outcome.UNKNOWN
                && asked.end() == replay.end()
                && !asked.wrong()
                && !replay.wrong().isEmpty();
        if (answered.contains(asked.address()) || cutShort) {
            return;
        }
        NarrativeLine line = storyline.add(asked.end(), "hear");
        storyline.end(Span.Kind.ASKED, asked.address(), line);
        int client = asked.client();
        StyledText words = switch (asked.outcome()) {
            case UNKNOWN ->
                StyledText.of(
                        "Client {} gives up on {} after {}.",
                        client,
                        call(asked),
                        StyledText.millis(asked.end() - asked.start()));
            case REFUSED ->
                replay.faults().stream()
                                .anyMatch(it -> it.hits(Fault.Kind.CRASH, asked.server())
                                        && it.lasts(asked.start() + 1)
                                        && asked.end() <= asked.start() + 2)
                        ? StyledText.of(
                                "Client {}'s {} fails, because {} is down.", client, call(asked), asked.server())
                        : StyledText.of("Client {} hears that {} is refused.", client, call(asked));
            case OK ->
                hasValue(asked)
                        ? StyledText.of("Client {} gets {} for {}.", client, result(asked), call(asked))
                        : StyledText.of("Client {} gets a reply to {}.", client, call(asked));
        };
        conclude(asked, line.say(marked(asked, words)), "?");
        if (asked.end() > replay.recordedUntil()) {
            line.marks.clear(); // the client may have gone to another server
        }
    }

    /// Merges the clients' final requests into one line.
    void summarize(Asked asked, NarrativeLine line) {
        List<StyledText> responses = line.sentences.stream()
                .filter(it -> !it.text().startsWith("Client"))
                .toList();
        line.sayInstead(StyledText.of("Clients send {} to {}.", call(asked), storyline.names(line.servers)));
        line.sentences.addAll(responses);
    }
}
