package onsite.incident.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.FeatureFlag;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.ReleaseSources;
import onsite.incident.drill.ShopConfiguration;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.ShopSetting;

/// Executes operator actions, and returns a confirmation message for each.
record ActionExecutor(
        SupervisorClient supervisor, ServerFleet fleet, ShopConfiguration configuration, ReleaseSources releases) {
    private static final String OLDEST = "(SELECT min(id) FROM outbox WHERE state = 'waiting')";

    String act(OperatorAction action) throws InterruptedException {
        String target = action.target();
        return switch (action.verb()) {
            case ROLL_BACK -> rollBack(ShopService.of(target));
            case DEPLOY -> deploy(ShopService.of(target));
            case RESTART -> "Restarted " + restart(target) + ".";
            case ADD_SERVER -> add(ShopService.of(target));
            case TAKE_OUT, PUT_BACK -> {
                boolean out = action.verb() == ActionType.TAKE_OUT;
                fleet.takeOut(fleet.names(target).getFirst(), out);
                yield "Server " + target + (out ? " no longer gets work." : " gets work again.");
            }
            case SET -> set(action);
            case SWITCH_OFF, SWITCH_ON -> toggle(action);
            case LIMIT, STOP_LIMITING ->
                supervisor
                        .ask("limit", target, action.verb() == ActionType.LIMIT)
                        .asText();
            case STOP_JOB -> supervisor.ask("cancel", target).asText();
            case SET_ASIDE -> "Set aside " + messages("UPDATE outbox SET state = 'dead' WHERE id = " + OLDEST);
            case EMPTY_QUEUE -> "Deleted " + messages("DELETE FROM outbox WHERE state = 'waiting'");
            case INSTALL_CERTIFICATE -> supervisor.ask("renew").asText();
            case POINT_MONITOR -> supervisor.ask("monitor", target).asText();
            case REFUND -> supervisor.ask("refund").asText();
            case RUN -> run(target);
        };
    }

    private String rollBack(ShopService service) throws InterruptedException {
        int release = fleet.release(service);
        if (release == releases.oldest(service)) {
            throw ShopException.refused("Release %d of %s has run for months, and no earlier one is kept."
                    .formatted(release, service.id()));
        }
        fleet.deploy(service, release - 1);
        return "Rolled %s back from release %d to %d.".formatted(service.id(), release, release - 1);
    }

    private String deploy(ShopService service) throws InterruptedException {
        int newest = releases.newest(service);
        if (newest == fleet.release(service)) {
            throw ShopException.refused(
                    "Release %d of %s is the newest, and it's already running.".formatted(newest, service.id()));
        }
        fleet.deploy(service, newest);
        return "Deployed release %d of %s.".formatted(newest, service.id());
    }

    private String restart(String place) throws InterruptedException {
        List<String> names = fleet.names(place);
        for (String name : names) {
            fleet.replace(name);
        }
        return HumanFormat.list(names);
    }

    private String add(ShopService service) throws InterruptedException {
        int count = fleet.names(service.id()).size();
        if (count == service.serversMax()) {
            throw ShopException.refused("You can't run more than %d %s %s."
                    .formatted(count, service.id(), count == 1 ? "server" : "servers"));
        }
        fleet.replace(service.server(count + 1));
        return "Added " + service.server(count + 1) + ".";
    }

    private String set(OperatorAction action) throws InterruptedException {
        if (fleet.names(action.place()).stream()
                .allMatch(name -> configuration.value(action.setting(), name) == action.value())) {
            throw ShopException.refused("The setting %s is already %d.".formatted(action.target(), action.value()));
        }
        configuration.apply(action);
        fleet.configure();
        String restarted = action.setting() == ShopSetting.MEMORY ? ", and restarted " + restart(action.place()) : "";
        return "Set %s to %d%s.".formatted(action.target(), action.value(), restarted);
    }

    private String toggle(OperatorAction action) {
        boolean on = action.verb() == ActionType.SWITCH_ON;
        String state = on ? "on" : "off";
        if (Stream.of(FeatureFlag.values())
                .anyMatch(each -> each.id().equals(action.target()) && configuration.isOn(each) == on)) {
            throw ShopException.refused("The switch %s is already %s.".formatted(action.target(), state));
        }
        configuration.apply(action);
        fleet.configure();
        return "Switched %s %s.".formatted(state, action.target());
    }

    private String messages(String sql) {
        int count = supervisor.ask("execute", sql).path("changed").asInt();
        if (count == 0) {
            throw ShopException.refused("The queue is empty.");
        }
        return count + (count == 1 ? " message." : " messages.");
    }

    private String run(String sql) {
        JsonNode result = supervisor.ask("execute", sql);
        if (result.has("columns")) {
            return table(Evidence.Kind.SQL, sql, result).text();
        }
        int count = result.path("changed").asInt();
        return count == 0 ? "Done." : "Changed " + count + (count == 1 ? " row." : " rows.");
    }

    static QueryResult table(Evidence.Kind kind, String sql, JsonNode result) {
        return new QueryResult(
                kind,
                sql,
                texts(result.path("columns")),
                result.path("rows").valueStream().map(ActionExecutor::texts).toList());
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
