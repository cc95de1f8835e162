package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault;
import onsite.labs.world.HandlerCall;
import onsite.labs.world.JsonValues;
import onsite.labs.world.LabRules;
import onsite.labs.world.LabSettings;
import onsite.labs.world.Measurement;
import onsite.labs.world.RandomFaultInjector;
import onsite.labs.world.Replay;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.ServerAction;
import onsite.labs.world.ServerAction.Kind;
import onsite.labs.world.SimulatedRun;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;

/// Three servers that count, in the real simulator and without a sandbox. The last `total` is wrong
/// unless it's 1.
///
/// @param heartbeat how often each server pings the others, in milliseconds; 0 for never
record Counters(int heartbeat, int clientLatencyMillis) implements LabRules {
    Counters(int heartbeat) {
        this(heartbeat, 1);
    }

    @Override
    public Story story(StoryRandom random, int size) {
        var requests = new ArrayList<ClientRequest>();
        for (int i = 0; i < size; i++) {
            String method = List.of("like", "save", "total", "shy", "mute").get(random.nextInt(5));
            requests.add(ClientRequest.of(1 + random.nextInt(200), 1 + i % 3, "n" + (1 + random.nextInt(3)), method));
        }
        return story(requests, List.of());
    }

    static Story story(List<ClientRequest> requests, List<Fault> faults) {
        return new Story(
                3,
                1,
                requests,
                faults,
                List.of(ClientRequest.of(0, 8, "n1", "total"), ClientRequest.of(0, 9, "n2", "total")));
    }

    @Override
    public LabSettings settings() {
        return LabSettings.of(400, EnumSet.allOf(Fault.Kind.class))
                .clientLatencyMillis(clientLatencyMillis)
                .clientsTryOthers()
                .maySpreadRequests()
                .build();
    }

    @Override
    public Optional<RuleViolation> wrong(SimulatedRun run) {
        return run.answers().stream()
                .filter(CompletedRequest::last)
                .filter(answer -> !Long.valueOf(1).equals(answer.result()))
                .findFirst()
                .flatMap(answer -> RuleViolation.in(answer).because("%s counts wrong.", answer.server()));
    }

    @Override
    public List<Measurement> measurements() {
        return List.of();
    }

    Replay replay(Story story) {
        return Replay.of(play(SimulatedRun.shown(this, story)));
    }

    /// With up to six faults of any kind.
    Replay replay(StoryRandom random) {
        var chaos = new RandomFaultInjector(this, random, 1 + random.nextInt(6), Map.of());
        return replay(play(SimulatedRun.of(this, chaos.prepared(story(random, 6)), chaos))
                .recordedStory());
    }

    private SimulatedRun play(SimulatedRun run) {
        var counts = new HashMap<String, Integer>();
        for (Optional<HandlerCall> call = run.next(); call.isPresent(); call = run.next()) {
            run.did(handle(call.get(), counts));
        }
        return run;
    }

    private List<ServerAction> handle(HandlerCall call, Map<String, Integer> counts) {
        String me = call.server();
        String client = JsonValues.list(call.arguments()).stream()
                .limit(1)
                .map(String::valueOf)
                .findFirst()
                .orElse("");
        var did = new ArrayList<ServerAction>();
        switch (call.method()) {
            case HandlerCall.START -> {
                counts.put(me, 0);
                beat(me, did);
            }
            case "beat" -> beat(me, did);
            case "ping" -> did.add(new ServerAction(Kind.KNOWS, "heard", "", "" + call.clock()));
            case "like", "save" -> {
                counts.merge(me, 1, Integer::sum);
                if (call.method().equals("save")) {
                    did.add(new ServerAction(Kind.PRINT, "", "", "\"<saving>\\n\""));
                    did.add(new ServerAction(Kind.APPEND, "likes", "", "\"+\""));
                    did.add(new ServerAction(Kind.SYNC, "", "", "null"));
                }
                did.add(new ServerAction(Kind.REPLY, client, "", "null"));
                toOthers(me, "add", "[1]", did);
            }
            case "add" -> counts.merge(me, 1, Integer::sum);
            case "total" -> did.add(new ServerAction(Kind.REPLY, client, "", "" + counts.get(me)));
            case "shy" ->
                did.add(new ServerAction(me.equals("n3") ? Kind.REPLY : Kind.REFUSE, client, "", "\"ask n3\""));
            default -> {}
        }
        did.add(new ServerAction(Kind.KNOWS, "likes", "", "" + counts.get(me)));
        return did;
    }

    private void beat(String me, List<ServerAction> did) {
        if (heartbeat > 0) {
            toOthers(me, "ping", "[]", did);
            did.add(new ServerAction(Kind.AFTER, "" + heartbeat, "beat", "[]"));
        }
    }

    private static void toOthers(String me, String method, String arguments, List<ServerAction> did) {
        Story.names(3).stream()
                .filter(other -> !other.equals(me))
                .forEach(other -> did.add(new ServerAction(Kind.SEND, other, method, arguments)));
    }
}
