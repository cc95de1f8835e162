package onsite.incident.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.catalog.text.ErrorText;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.EvidencePattern;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.PerSecondTraffic;
import onsite.incident.drill.ReleaseSources;
import onsite.incident.drill.RequestStats;
import onsite.incident.drill.ScriptedEvent;
import onsite.incident.drill.ShopService;
import onsite.incident.live.LiveShop;
import onsite.incident.live.ServerStatus;
import onsite.incident.live.ShopException;
import onsite.incident.live.ShopTelemetry;

/// Tries some of a drill's actions in sequence, in one shop. Each is undone where possible, and the next begins only
/// when the incident is back.
final class VerificationRun {
    private static final int PAGE_SECONDS_MAX = 120;
    private static final int LOOK_SECONDS_MAX = 40;
    private static final int LOOK_EVERY = 5;

    /// A claim in the drill's file, and whether the run confirmed it.
    ///
    /// @param subject such as `pager`, or an action with its effect
    /// @param remedy the action that it's about, if any
    record Finding(int line, String subject, boolean isTrue, String what, Optional<AuthoredActionOutcome> remedy) {}

    private final Drill drill;
    private final LiveShop shop;
    private final AlertRule alert;
    private final List<Finding> findings = new ArrayList<>();

    VerificationRun(Drill drill, LiveShop shop) {
        this.drill = drill;
        this.shop = shop;
        this.alert = drill.scenario().alert();
    }

    /// Checks the claims up to the first that fails, so some actions may get no finding.
    ///
    /// @param looks whether to check the signals, too
    List<Finding> hold(List<AuthoredActionOutcome> remedies, boolean looks) throws InterruptedException {
        if (!awaitPage()) {
            return findings;
        }
        if (looks) {
            for (IncidentSignal signal : drill.signals()) {
                for (EvidencePattern clue : signal.when()) {
                    findings.add(look(signal, clue));
                }
            }
        }
        int since = shop.pages().getFirst().at();
        for (AuthoredActionOutcome remedy : remedies) {
            if (!awaitIncident(since) || !attempt(remedy)) {
                break;
            }
            since = shop.now()
                    - (remedy.effect() == ActionEffect.NOTHING ? ActionEffectCheck.window(drill.periodSeconds()) : 0);
            if (!remedy.equals(remedies.getLast())) {
                since = undo(remedy.action()) ? shop.now() : since;
            }
        }
        return findings;
    }

    private boolean awaitPage() throws InterruptedException {
        while (shop.pages().isEmpty() && shop.now() < PAGE_SECONDS_MAX) {
            tick();
        }
        List<AlertRule.Page> pages = shop.pages();
        int trigger = drill.scenario().world().stream()
                .map(ScriptedEvent::at)
                .filter(at -> at > 0)
                .findFirst()
                .orElse(0);
        if (!pages.isEmpty() && pages.getFirst().at() <= trigger) {
            findings.add(
                    new Finding(drill.alertLine(), "pager", false, "rang before the first event", Optional.empty()));
            return false;
        }
        boolean rang = !pages.isEmpty() && shop.backgroundErrors().isEmpty();
        String what = rang
                ? "rang after %s s: %s"
                        .formatted(pages.getFirst().at(), pages.getFirst().sentence())
                : shop.backgroundErrors().stream().findFirst().orElse("didn't ring within " + PAGE_SECONDS_MAX + " s");
        findings.add(new Finding(drill.alertLine(), "pager", rang, what, Optional.empty()));
        return rang;
    }

    private void tick() throws InterruptedException {
        shop.awaitSecond(shop.now() + 1);
    }

    private Finding look(IncidentSignal signal, EvidencePattern clue) throws InterruptedException {
        String subject = "signal " + signal.id() + (signal.decides() ? " (decides)" : "");
        int end = shop.now() + LOOK_SECONDS_MAX + drill.periodSeconds();
        while (shop.sighting(clue).isEmpty() && shop.now() < end) {
            ask(clue);
            for (int i = 0; i < LOOK_EVERY && shop.sighting(clue).isEmpty(); i++) {
                tick();
            }
        }
        String what = shop.sighting(clue)
                .map(seen -> "%s at %d s: %s [%s]"
                        .formatted(
                                clue.kind().id(),
                                seen.second(),
                                HumanFormat.truncate(seen.fact().text().replaceAll("\\s+", " "), 160),
                                amount(seen.fact())))
                .orElse("no " + clue.kind().id() + " ever showed " + ErrorText.quoted(clue.text()));
        return new Finding(signal.line(), subject, shop.sighting(clue).isPresent(), what, Optional.empty());
    }

    private static String amount(Evidence.Fact fact) {
        return Math.round(fact.amount()) + (fact.millis() > 0 ? ", " + Math.round(fact.millis()) + " ms" : "");
    }

    /// Requests on-demand evidence for a clue, such as a thread dump or a query.
    private void ask(EvidencePattern clue) {
        ShopTelemetry telemetry = shop.telemetry();
        Stream<String> servers =
                telemetry.servers().stream().map(ServerStatus::name).filter(name -> name.contains(clue.of()));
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
            // A server may be down right now. If it stays down, the clue never appears.
        }
    }

    /// Waits until the alert condition holds for a period unaffected by earlier actions.
    private boolean awaitIncident(int since) throws InterruptedException {
        shop.awaitSecond(since + (drill.periodSeconds() == 0 ? ActionEffectCheck.LAG : drill.periodSeconds() / 2));
        int end = shop.now() + PAGE_SECONDS_MAX;
        while (!isIncident() && shop.now() < end) {
            tick();
        }
        return isIncident();
    }

    private boolean isIncident() {
        List<PerSecondTraffic> shift = shop.seconds();
        RequestStats latest =
                PerSecondTraffic.sum(shift, alert.of(), shift.size() - ActionEffectCheck.LAG, shift.size());
        return alert.holds(shift, shift.size()) && latest.badPercent() >= alert.percent();
    }

    private boolean attempt(AuthoredActionOutcome remedy) throws InterruptedException {
        int began = shop.now();
        Optional<ActionEffectCheck.Verdict> verdict = Optional.empty();
        try {
            shop.act(remedy.action());
        } catch (ShopException e) {
            if (e.reason() != ShopException.Reason.REFUSED) {
                throw e;
            }
            verdict = Optional.of(new ActionEffectCheck.Verdict(false, "the shop refused: " + e.sentence()));
        }
        var trial = new ActionEffectCheck(alert, drill.periodSeconds(), began, shop.now() + 1);
        while (verdict.isEmpty()) {
            tick();
            verdict = trial.judge(remedy.effect(), shop.seconds());
        }
        findings.add(new Finding(
                remedy.line(),
                subject(remedy),
                verdict.get().isTrue(),
                verdict.get().what(),
                Optional.of(remedy)));
        return verdict.get().isTrue();
    }

    static String subject(AuthoredActionOutcome remedy) {
        return remedy.action().words() + " → " + remedy.effect().id();
    }

    private boolean undo(OperatorAction action) throws InterruptedException {
        Optional<OperatorAction> inverse = inverse(drill, action);
        if (inverse.isPresent()) {
            shop.act(inverse.get());
        }
        return inverse.isPresent();
    }

    /// Returns the action that undoes this one, restoring the state when the alert fired.
    static Optional<OperatorAction> inverse(Drill drill, OperatorAction action) {
        String target = action.target();
        ReleaseSources releases = drill.scenario().releases();
        return switch (action.verb()) {
            case ROLL_BACK -> {
                ShopService service = ShopService.of(target);
                boolean runsNewest = releases.deployed(service) == releases.newest(service);
                yield runsNewest ? Optional.of(new OperatorAction(ActionType.DEPLOY, target)) : Optional.empty();
            }
            case TAKE_OUT -> Optional.of(new OperatorAction(ActionType.PUT_BACK, target));
            case SWITCH_OFF -> Optional.of(new OperatorAction(ActionType.SWITCH_ON, target));
            case SWITCH_ON -> Optional.of(new OperatorAction(ActionType.SWITCH_OFF, target));
            case LIMIT -> Optional.of(new OperatorAction(ActionType.STOP_LIMITING, target));
            case SET ->
                Optional.of(new OperatorAction(
                        ActionType.SET,
                        target,
                        drill.scenario().afterEvents().value(action.setting(), action.place())));
            default -> Optional.empty();
        };
    }
}
