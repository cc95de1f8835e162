package onsite.labs.world;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The servers of a run: dispatches one call at a time to each, applies its actions, and stops it when a fault says so.
final class Cluster {
    private static final int TIMER_MAX = 1 << 30;

    /// The trigger of a handler call.
    ///
    /// @param request the client's address, or empty
    /// @param message its number in the replay, or -1
    record Cause(String request, int message) {
        static final Cause ITSELF = new Cause("", -1);

        static Cause request(String address) {
            return new Cause(address, -1);
        }

        static Cause message(int number) {
            return new Cause("", number);
        }
    }

    /// The names of the servers that run the candidate's code.
    final List<String> names;

    final List<LoggedEvent> notes = new ArrayList<>();
    private final SimulatedRun run;
    private final EventScheduler agenda;
    private final FaultSchedule faults;
    private final ReplayRecorder recording;
    private final DiskOperationExecutor disks;
    private final Map<String, SimulatedServer> servers = new LinkedHashMap<>();
    private Optional<HandlerCall> waiting = Optional.empty();

    Cluster(SimulatedRun run) {
        this.run = run;
        this.agenda = run.agenda;
        this.faults = run.faults;
        this.recording = run.recording;
        this.disks = run.disks;
        this.names = Story.names(run.story().servers());
        names.forEach(name -> servers.put(name, new SimulatedServer(name, Optional.empty())));
        new TreeMap<>(run.rules.services())
                .forEach((name, service) -> servers.put(name, new SimulatedServer(name, Optional.of(service))));
        servers.values().forEach(server -> agenda.at(0, () -> start(server)));
    }

    /// Returns the call that the candidate's code has to handle before time advances.
    Optional<HandlerCall> waiting() {
        return waiting;
    }

    void did(List<ServerAction> actions) {
        SimulatedServer server = server(waiting.orElseThrow().server());
        waiting = Optional.empty();
        perform(server, actions);
    }

    private int now() {
        return agenda.now();
    }

    SimulatedServer server(String name) {
        SimulatedServer server = servers.get(name);
        if (server == null) {
            throw new ApiMisuseException("there's no server " + JsonValues.text(name));
        }
        return server;
    }

    void start(SimulatedServer server) {
        server.up = true;
        List<String> others =
                names.stream().filter(it -> !it.equals(server.name)).toList();
        String arguments = JsonValues.json(List.of(server.name, others, server.disk.content()));
        call(server.name, Cause.ITSELF, HandlerCall.START, arguments);
    }

    boolean has(String server) {
        return servers.containsKey(server);
    }

    /// Calls a method as soon as the server is free.
    void call(String name, Cause cause, String method, String arguments) {
        SimulatedServer server = server(name);
        whenFree(server, () -> begin(server, cause, method, arguments));
    }

    void whenFree(SimulatedServer server, Runnable what) {
        if (server.busy || !server.calls.isEmpty()) {
            server.calls.add(what);
            if (server.calls.size() > SimulatedRun.EVENTS_MAX) {
                run.fail(server.name + " gets more calls than it can handle.", 0);
            }
        } else {
            what.run();
        }
    }

    private void begin(SimulatedServer server, Cause cause, String method, String arguments) {
        server.busy = true;
        server.cause = method.equals(HandlerCall.START) ? method : cause.request();
        disks.count(server, DiskEvent.Kind.CALL, server.cause, 0);
        int now = now();
        String lucky = faults.isLuckShared(now) ? "" : server.name;
        var next = new HandlerCall(
                server.name,
                run.settings.epoch() + now - faults.amount(Fault.Kind.CLOCK, server.name, now),
                DerivedSeeds.ofCall(lucky, now, server.called(now), run.story().seed()),
                method,
                arguments,
                disks.room(server));
        server.step = recording.called(now, next, cause);
        if (server.service.isPresent()) {
            serve(server, server.service.get(), next);
        } else {
            waiting = Optional.of(next);
        }
    }

    private void serve(SimulatedServer server, SimulatedService service, HandlerCall next) {
        try {
            var turn = new SimulatedService.CallContext(next, now());
            if (next.method().equals(HandlerCall.START)) {
                service.start(turn);
            } else {
                service.handle(turn);
            }
            recording.knows(server, service);
            perform(server, turn.actions());
        } catch (ApiMisuseException misuse) {
            run.fail(misuse.getMessage() + ".", 0);
        }
    }

    void free(SimulatedServer server) {
        server.busy = now() < server.pausedUntil;
        if (server.busy) {
            later(server, server.pausedUntil, () -> free(server));
        } else if (!server.calls.isEmpty()) {
            int life = server.life;
            server.busy = true;
            agenda.early(now(), EventScheduler.Early.NEXT_CALL, () -> {
                if (life == server.life) {
                    server.calls.remove().run();
                }
            });
        }
    }

    /// Schedules a task, which is dropped if the server crashes first.
    private void later(SimulatedServer server, int time, Runnable what) {
        int life = server.life;
        agenda.at(time, () -> {
            if (life == server.life) {
                what.run();
            }
        });
    }

    private void perform(SimulatedServer server, List<ServerAction> actions) {
        var sends = new ArrayList<ServerAction>();
        for (ServerAction action : actions) {
            switch (action.kind()) {
                case KNOWS, PRINT -> recording.showed(server, action);
                case READ -> disks.read(server, action);
                case SEND -> sends.add(action);
                default -> {
                    queue(server, sends);
                    server.todo.add(action);
                }
            }
        }
        queue(server, sends);
        carryOn(server);
    }

    /// Queues the sends sorted by target, because Go's map iteration order is random.
    private static void queue(SimulatedServer server, List<ServerAction> sends) {
        sends.sort(Comparator.comparing(ServerAction::target));
        server.todo.addAll(sends);
        sends.clear();
    }

    /// Applies the pending actions one by one. Syncs take time, and a crash can come between any two actions.
    private void carryOn(SimulatedServer server) {
        while (!server.todo.isEmpty() && !run.hasFailed()) {
            run.strikes.before(server, server.todo.element());
            if (run.strikes.crashes(server)) {
                return;
            }
            ServerAction action = server.next(now());
            if (action.kind() == ServerAction.Kind.SYNC) {
                int takes = SimulatedRun.SYNC_MILLISECONDS + faults.amount(Fault.Kind.SLOW_DISK, server.name, now());
                later(server, now() + takes, () -> {
                    disks.sync(server);
                    recording.stored(server, now(), action);
                    carryOn(server);
                });
                return;
            }
            try {
                carryOut(server, action);
            } catch (ApiMisuseException misuse) {
                run.fail("%s can't go on: %s.".formatted(server.name, misuse.getMessage()), 0);
            }
        }
        free(server);
    }

    private void carryOut(SimulatedServer server, ServerAction action) {
        String target = action.target();
        switch (action.kind()) {
            case SEND -> {
                var _ = server(target);
                run.network().send(server, action);
            }
            case AFTER ->
                later(
                        server,
                        now() + Math.clamp(Long.parseLong(target), 1, TIMER_MAX),
                        () -> call(server.name, Cause.ITSELF, action.method(), action.value()));
            case REPLY -> {
                run.clients.reply(target, server.name, action.value());
                disks.count(server, DiskEvent.Kind.REPLY, target, 0);
            }
            case REFUSE -> run.clients.refuse(target, server.name, action.text());
            case APPEND -> disks.append(server, action);
            case WRITE -> disks.write(server, action);
            case RENAME, DELETE -> disks.renameOrDelete(server, action);
            case FULL -> {} // only the story shows it
            case LOG -> notes.add(new LoggedEvent(now(), server.name, target, JsonValues.list(action.value())));
            case FAIL -> {
                String where = target.equals("0") ? "" : " at line " + target;
                run.fail("%s stops%s: %s".formatted(server.name, where, action.text()), Integer.parseInt(target));
            }
            case SYNC, READ, KNOWS, PRINT -> throw new IllegalStateException(action + " isn't done here");
        }
        recording.stored(server, now(), action);
    }
}
