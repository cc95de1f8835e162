package onsite.labs.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The simulated clients. Each makes one request at a time, and network faults don't affect them.
final class SimulatedClients {
    private static final int RETRY = 10;
    private static final Pattern ADDRESS = Pattern.compile("c\\d+\\.\\d+");

    private static final class Waiting {
        final ClientRequest request;
        final int since;
        final int position;
        String server;

        /// Whether `server` has the request, and hasn't refused it.
        boolean asked;

        Waiting(ClientRequest request, int since, int position) {
            this.request = request;
            this.since = since;
            this.position = position;
            this.server = request.server();
        }
    }

    final List<CompletedRequest> answers = new ArrayList<>();
    private final SimulatedRun run;
    private final Map<Integer, Queue<ClientRequest>> open = new TreeMap<>();
    private final Map<Integer, Integer> asked = new HashMap<>();
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private int position;
    private int begun;
    private boolean atEnd;
    private boolean done;
    private boolean expectsMore;

    SimulatedClients(SimulatedRun run) {
        this.run = run;
    }

    void begin(List<ClientRequest> requests) {
        begun = run.now();
        for (ClientRequest request : requests) {
            open.computeIfAbsent(request.client(), _ -> new ArrayDeque<>()).add(request);
        }
        if (open.isEmpty()) {
            finish();
        }
        List.copyOf(open.keySet()).forEach(this::next);
    }

    /// Keeps the run going without pending requests, while a [StoryScript] may still add some.
    void expectMore(boolean more) {
        expectsMore = more;
    }

    int firstIdle() {
        int client = 1;
        while (open.containsKey(client)) {
            client++;
        }
        return client;
    }

    /// @param request by a client that's idle
    void add(ClientRequest request) {
        open.put(request.client(), new ArrayDeque<>(List.of(request)));
        next(request.client());
    }

    boolean areDone() {
        return done;
    }

    private void next(int client) {
        Queue<ClientRequest> requests = open.get(client);
        if (requests != null && !requests.isEmpty()) {
            ClientRequest request = requests.remove();
            run.agenda.at(
                    Math.max(soon(), begun + request.at()),
                    () -> run.rules.completed(request, run.answers()).ifPresentOrElse(this::ask, () -> next(client)));
        } else if (open.remove(client) != null && open.isEmpty() && !expectsMore) {
            finish();
        }
    }

    private int soon() {
        return run.now() + run.settings.clientLatencyMillis();
    }

    private void finish() {
        if (atEnd && run.rules.repeatsLast(run)) {
            askLast();
            return;
        }
        if (atEnd || !run.rules.waitsForRecovery(run.story())) {
            done = true;
            return;
        }
        atEnd = true;
        run.healFaults(this::askLast);
    }

    private void askLast() {
        run.agenda.at(
                run.now() + run.settings.recoveryMillis(),
                () -> begin(run.story().last()));
    }

    private void ask(ClientRequest request) {
        if (request.method().equals(ClientRequest.RESTART)) {
            run.strikes.restart(request.server(), () -> next(request.client()));
            return;
        }
        String address = Probe.address(request.client(), asked.merge(request.client(), 1, Integer::sum));
        var client = new Waiting(request, run.now(), position++);
        waiting.put(address, client);
        send(address, client);
        run.agenda.at(
                run.now() + run.settings.clientTimeoutMillis(),
                () -> end(address, CompletedRequest.Outcome.UNKNOWN, null));
    }

    private void send(String address, Waiting client) {
        run.agenda.inAnyOrder(soon(), client.request.client(), () -> {
            if (!waiting.containsKey(address)) {
                return;
            }
            client.asked = true;
            if (!run.isUp(client.server)) {
                refuse(address, client.server, "it's down");
                return;
            }
            List<@Nullable Object> arguments = new ArrayList<>();
            arguments.add(address);
            arguments.addAll(client.request.arguments());
            run.cluster.call(
                    client.server, Cluster.Cause.request(address), client.request.method(), JsonValues.json(arguments));
        });
    }

    /// Only the first response to a request counts.
    void reply(String address, String server, String json) {
        if (isWaiting(address)) {
            Object result = JsonValues.parse(json);
            run.recording.responded(address, run.now(), server, false, json);
            run.agenda.at(soon(), () -> end(address, CompletedRequest.Outcome.OK, result));
        }
    }

    /// Handles a refusal, by which the server promises that the request had no effect.
    void refuse(String address, String server, String reason) {
        Waiting client = waiting.get(address);
        if (!isWaiting(address) || client == null || !client.asked) {
            return;
        }
        client.asked = false;
        run.recording.responded(address, run.now(), server, true, reason);
        List<String> servers = run.servers();
        if (run.settings.clientsTryOthers() && servers.contains(client.server)) {
            run.agenda.at(run.now() + RETRY, () -> {
                client.server = servers.get((servers.indexOf(client.server) + 1) % servers.size());
                send(address, client);
            });
        } else {
            run.agenda.at(soon(), () -> end(address, CompletedRequest.Outcome.REFUSED, null));
        }
    }

    private boolean isWaiting(String address) {
        if (!waiting.containsKey(address) && !ADDRESS.matcher(address).matches()) {
            throw new ApiMisuseException(
                    JsonValues.text(address) + " isn't a client. Use send for servers, and reply for clients");
        }
        return waiting.containsKey(address);
    }

    /// Fails the requests pending on a crashed server. A reply that's already in flight still arrives.
    void disconnect(String server) {
        waiting.forEach((address, client) -> {
            if (client.asked && client.server.equals(server)) {
                run.agenda.at(soon(), () -> end(address, CompletedRequest.Outcome.UNKNOWN, null));
            }
        });
    }

    /// Abandons all pending requests, because a server ended the run.
    void giveUp() {
        open.clear();
        List.copyOf(waiting.keySet()).forEach(address -> end(address, CompletedRequest.Outcome.UNKNOWN, null));
    }

    private void end(String address, CompletedRequest.Outcome outcome, @Nullable Object result) {
        Waiting client = waiting.remove(address);
        if (client != null) {
            answers.add(new CompletedRequest(
                    client.request,
                    address,
                    atEnd,
                    client.server,
                    client.since,
                    run.now(),
                    outcome,
                    result,
                    client.position,
                    position++));
            next(client.request.client());
        }
    }
}
