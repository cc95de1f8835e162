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

    final List<Note> notes = new ArrayList<>();
    private final Run run;
    private final Agenda agenda;
    private final Faults faults;
    private final Recording recording;
    private final Disks disks;
    private final Map<String, Server> servers = new LinkedHashMap<>();
    private Optional<Call> waiting = Optional.empty();

    Cluster(Run run) {
        this.run = run;
        this.agenda = run.agenda;
        this.faults = run.faults;
        this.recording = run.recording;
        this.disks = run.disks;
        this.names = Story.names(run.story().servers());
        names.forEach(name -> servers.put(name, new Server(name, Optional.empty())));
        new TreeMap<>(run.rules.services())
                .forEach((name, service) -> servers.put(name, new Server(name, Optional.of(service))));
        servers.values().forEach(server -> agenda.at(0, () -> start(server)));
    }

    /// Returns the call that the candidate's code has to handle before time advances.
    Optional<Call> waiting() {
        return waiting;
    }

    void did(List<Action> actions) {
        Server server = server(waiting.orElseThrow().server());
        waiting = Optional.empty();
        perform(server, actions);
    }

    private int now() {
        return agenda.now();
    }

    Server server(String name) {
        Server server = servers.get(name);
        if (server == null) {
            throw new Misuse("there's no server " + Values.text(name));
        }
        return server;
    }

    void start(Server server) {
        server.up = true;
        List<String> others =
                names.stream().filter(it -> !it.equals(server.name)).toList();
        String arguments = Values.json(List.of(server.name, others, server.disk.content()));
        call(server.name, Cause.ITSELF, Call.START, arguments);
    }

    boolean has(String server) {
        return servers.containsKey(server);
    }

    /// Calls a method as soon as the server is free.
    void call(String name, Cause cause, String method, String arguments) {
        Server server = server(name);
        whenFree(server, () -> begin(server, cause, method, arguments));
    }

    void whenFree(Server server, Runnable what) {
        if (server.busy || !server.calls.isEmpty()) {
            server.calls.add(what);
            if (server.calls.size() > Run.EVENTS_MAX) {
                run.fail(server.name + " gets more calls than it can handle.", 0);
            }
        } else {
            what.run();
        }
    }

    private void begin(Server server, Cause cause, String method, String arguments) {
        server.busy = true;
        server.cause = method.equals(Call.START) ? method : cause.request();
        disks.count(server, DiskUse.Kind.CALL, server.cause, 0);
        int now = now();
        String lucky = faults.isLuckShared(now) ? "" : server.name;
        var next = new Call(
                server.name,
                run.rules.epoch() + now - faults.amount(Fault.Kind.CLOCK, server.name, now),
                Luck.ofCall(lucky, now, server.called(now), run.story().seed()),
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

    private void serve(Server server, Service service, Call next) {
        try {
            var turn = new Service.Turn(next, now());
            if (next.method().equals(Call.START)) {
                service.start(turn);
            } else {
                service.handle(turn);
            }
            recording.knows(server, service);
            perform(server, turn.actions());
        } catch (Misuse misuse) {
            run.fail(misuse.getMessage() + ".", 0);
        }
    }

    void free(Server server) {
        server.busy = now() < server.pausedUntil;
        if (server.busy) {
            later(server, server.pausedUntil, () -> free(server));
        } else if (!server.calls.isEmpty()) {
            int life = server.life;
            server.busy = true;
            agenda.early(now(), Agenda.Early.NEXT_CALL, () -> {
                if (life == server.life) {
                    server.calls.remove().run();
                }
            });
        }
    }

    /// Schedules a task, which is dropped if the server crashes first.
    private void later(Server server, int time, Runnable what) {
        int life = server.life;
        agenda.at(time, () -> {
            if (life == server.life) {
                what.run();
            }
        });
    }

    private void perform(Server server, List<Action> actions) {
        var sends = new ArrayList<Action>();
        for (Action action : actions) {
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
    private static void queue(Server server, List<Action> sends) {
        sends.sort(Comparator.comparing(Action::target));
        server.todo.addAll(sends);
        sends.clear();
    }

    /// Applies the pending actions one by one. Syncs take time, and a crash can come between any two actions.
    private void carryOn(Server server) {
        while (!server.todo.isEmpty() && !run.hasFailed()) {
            run.strikes.before(server, server.todo.element());
            if (run.strikes.crashes(server)) {
                return;
            }
            Action action = server.next(now());
            if (action.kind() == Action.Kind.SYNC) {
                int takes = Run.SYNC_MILLISECONDS + faults.amount(Fault.Kind.SLOW_DISK, server.name, now());
                later(server, now() + takes, () -> {
                    disks.sync(server);
                    recording.stored(server, now(), action);
                    carryOn(server);
                });
                return;
            }
            try {
                carryOut(server, action);
            } catch (Misuse misuse) {
                run.fail("%s can't go on: %s.".formatted(server.name, misuse.getMessage()), 0);
            }
        }
        free(server);
    }

    private void carryOut(Server server, Action action) {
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
                disks.count(server, DiskUse.Kind.REPLY, target, 0);
            }
            case REFUSE -> run.clients.refuse(target, server.name, action.text());
            case APPEND -> disks.append(server, action);
            case WRITE -> disks.write(server, action);
            case RENAME, DELETE -> disks.renameOrDelete(server, action);
            case FULL -> {} // only the story shows it
            case LOG -> notes.add(new Note(now(), server.name, target, Values.list(action.value())));
            case FAIL -> {
                String where = target.equals("0") ? "" : " at line " + target;
                run.fail("%s stops%s: %s".formatted(server.name, where, action.text()), Integer.parseInt(target));
            }
            case SYNC, READ, KNOWS, PRINT -> throw new IllegalStateException(action + " isn't done here");
        }
        recording.stored(server, now(), action);
    }
}
