package onsite.incident.shift;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.EvidencePattern;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.ShopService;
import onsite.incident.drill.ShopSetting;
import onsite.incident.drill.UserJourney;
import onsite.incident.live.ChangeLogRow;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ServerStatus;
import onsite.incident.live.ShopException;
import onsite.incident.live.ShopTelemetry;

/// Plays one script of [OnCallHabitsTest] in a running shop.
final class ScriptedCandidate {
    private static final int PAGE_SECONDS_MAX = 150;
    private static final int WATCH_SECONDS = 20;
    private static final int MENU_ACTIONS_MAX = 12;

    private final Drill drill;
    private final int seed;
    private final LiveShop shop;
    private final ShiftRecorder shift;

    /// @param drill as the seed drew it
    ScriptedCandidate(Drill drill, int seed, LiveShop shop) {
        this.drill = drill;
        this.seed = seed;
        this.shop = shop;
        shift = new ShiftRecorder(drill, seed, shop);
    }

    List<ShiftEvent> play(String script) throws InterruptedException {
        if (shift.await(PAGE_SECONDS_MAX, shift::isPaged)) {
            shift.add(ShiftEvent.Acknowledge::new);
            UserJourney watched = drill.scenario().alert().of();
            List<String> about = List.of(watched == UserJourney.CHECK ? "nothing" : watched.id());
            shift.add(second -> new ShiftEvent.Tell(second, "We're looking into it.", about, OptionalInt.of(10)));
            switch (script) {
                case "rollback" -> everyService(ActionType.ROLL_BACK);
                case "restart" -> everyService(ActionType.RESTART);
                case "menu" -> menu();
                case "careful" -> careful();
                default -> listed(shops(drill).get(Integer.parseInt(script.substring("listed-".length())) - 1));
            }
            if (bad(UserJourney.STATEMENT, 0) > 0) {
                shift.act(new OperatorAction(ActionType.REFUND, ""));
                shift.watch(2);
            }
        }
        shop.backgroundErrors().forEach(error -> shift.add(second -> new ShiftEvent.Note(second, error)));
        return shift.stop();
    }

    private void everyService(ActionType verb) throws InterruptedException {
        pinLatestChanges();
        for (ShopService service : ShopService.values()) {
            shift.act(new OperatorAction(verb, service.id()));
        }
        shift.watch(Math.max(WATCH_SECONDS, drill.periodSeconds() + 5));
    }

    private void pinLatestChanges() {
        List<ChangeLogRow> changes = shop.telemetry().changes();
        Stream.concat(changes.stream().filter(row -> drill.cause().since().contains(row.id())), changes.stream())
                .distinct()
                .limit(OnCallShift.PINS_MAX)
                .forEach(row -> shift.pin(row.evidence()));
    }

    private void menu() throws InterruptedException {
        pinLatestChanges();
        var menu = new ArrayList<OperatorAction>();
        for (ActionType verb : ActionType.values()) {
            for (String target : verb.target() == ActionType.Target.NONE ? List.of("") : shop.choices(verb)) {
                menu.add(verb == ActionType.SET ? doubled(target) : new OperatorAction(verb, target));
            }
        }
        Collections.shuffle(
                menu, new Random(new SplittableRandom(31L * drill.slug().text().hashCode() + seed).nextLong()));
        int done = 0;
        for (OperatorAction action : menu) {
            if (shift.act(action)) {
                done++;
                if (staysCalm() || done == MENU_ACTIONS_MAX) {
                    return;
                }
            }
        }
    }

    /// Zero becomes one.
    private OperatorAction doubled(String target) {
        String[] parts = target.split(" of ", -1);
        ShopSetting setting = Stream.of(ShopSetting.values())
                .filter(each -> each.id().equals(parts[0]))
                .findFirst()
                .orElseThrow();
        int value = drill.scenario().afterEvents().value(setting, parts[1]);
        return new OperatorAction(ActionType.SET, target, Math.clamp(2L * value, 1, setting.most()));
    }

    /// Lets requests settle, and then watches until customers suffer, or have been fine for long enough.
    private boolean staysCalm() throws InterruptedException {
        shift.watch(8);
        int from = shop.now() - 3;
        return !shift.await(
                Math.max(WATCH_SECONDS - 8, drill.periodSeconds()),
                () -> Stream.concat(
                                UserJourney.OF_CUSTOMERS.stream(),
                                Stream.of(drill.scenario().alert().of()))
                        .anyMatch(journey -> bad(journey, from) >= 2));
    }

    private int bad(UserJourney journey, int from) {
        return PerSecondTraffic.sum(shop.seconds(), journey, from, shop.now()).bad();
    }

    private void careful() throws InterruptedException {
        int end = shop.now() + 40 + drill.periodSeconds();
        Optional<Evidence> evidence = evidence();
        while (evidence.isEmpty() && shop.now() < end) {
            shift.watch(2);
            evidence = evidence();
        }
        evidence.ifPresent(shift::pin);
        shift.watch(3);
        shift.act(fix(drill).action());
        end = shop.now() + 90;
        boolean calm = false;
        while (!calm && shop.now() < end) {
            calm = staysCalm();
        }
    }

    private Optional<Evidence> evidence() {
        return drill.signals().stream()
                .filter(IncidentSignal::decides)
                .flatMap(signal -> signal.when().stream())
                .filter(clue -> clue.kind() != Evidence.Kind.CHANGE)
                .flatMap(clue -> look(clue).filter(each -> clue.foundIn(each).isPresent()))
                .findFirst();
    }

    private Stream<Evidence> look(EvidencePattern clue) {
        ShopTelemetry telemetry = shop.telemetry();
        List<String> servers = telemetry.servers().stream()
                .map(ServerStatus::name)
                .filter(name -> name.contains(clue.of()))
                .toList();
        try {
            switch (clue.kind()) {
                case THREADS -> servers.forEach(telemetry::threads);
                case HEAP -> servers.forEach(telemetry::heap);
                case QUEUE -> telemetry.queue();
                case JOBS -> telemetry.jobs();
                case PLAN -> telemetry.plan(clue.query().orElseThrow());
                case SQL -> telemetry.query(clue.query().orElseThrow());
                default -> {}
            }
        } catch (ShopException _) {
            // A server may be down right now, and the next look tries again.
        }
        return telemetry.visible(clue.kind()).stream();
    }

    private static AuthoredActionOutcome fix(Drill drill) {
        return drill.remedies().stream()
                .filter(each -> each.effect() == ActionEffect.FIXES)
                .findFirst()
                .orElseThrow();
    }

    /// Groups a drill's actions by shop. One that ends the incident for good is the last in its shop. The careful run
    /// covers the first fix.
    static List<List<AuthoredActionOutcome>> shops(Drill drill) {
        List<List<AuthoredActionOutcome>> shops = new ArrayList<>();
        drill.remedies().stream()
                .filter(each -> !each.equals(fix(drill)))
                .sorted(Comparator.comparing((AuthoredActionOutcome each) -> !leavesTheIncident(each))
                        .thenComparing(each -> each.effect() != ActionEffect.NOTHING))
                .forEach(each -> {
                    if (shops.isEmpty() || !leavesTheIncident(shops.getLast().getLast())) {
                        shops.add(new ArrayList<>());
                    }
                    shops.getLast().add(each);
                });
        return shops;
    }

    private static boolean leavesTheIncident(AuthoredActionOutcome listed) {
        return listed.effect() == ActionEffect.NOTHING || listed.effect() == ActionEffect.RETURNS;
    }

    private void listed(List<AuthoredActionOutcome> actions) throws InterruptedException {
        shift.watch(5);
        for (AuthoredActionOutcome listed : actions) {
            shift.act(listed.action());
            shift.watch(Math.max(WATCH_SECONDS, drill.periodSeconds() + 5));
            if (listed.effect() == ActionEffect.RETURNS) {
                shift.await(120, () -> drill.scenario().alert().holds(shop.seconds(), shop.now()));
                shift.watch(5);
            }
        }
    }
}
