package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.catalog.text.ErrorText;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.AlertRule;
import onsite.incident.drill.Drill;
import onsite.incident.drill.Evidence;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;
import onsite.incident.live.LiveShop;
import onsite.incident.live.QueryResult;
import onsite.incident.live.ShopException;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvent;

/// The candidate's actions during a shift. Each method throws [RefusalException] if the action is invalid in the
/// current state.
record OnCallActions(Drill drill, RunningShopSession running) {

    static final int CHARACTERS_MAX = 500;

    private static final int NEXT_MINUTES_MAX = 120;

    /// The shop's reply to an action.
    record Outcome(boolean refused, String text) {}

    OnCallShift shift() {
        return new OnCallShift(drill, running.events());
    }

    /// Called every second: records new pages, and monitors the last minute after the candidate declares the
    /// incident over.
    void tick() {
        synchronized (running) {
            List<AlertRule.Page> pages = running.shop().pages();
            for (AlertRule.Page page :
                    pages.subList(shift().all(ShiftEvent.Page.class).size(), pages.size())) {
                running.add(second -> new ShiftEvent.Page(second, page.sentence()));
            }
            OnCallShift shift = shift();
            Optional<String> objection = shift.objection();
            if (objection.isPresent()) {
                running.add(second -> new ShiftEvent.NotOver(second, objection.get()));
            } else if (shift.declaredOver()
                    .filter(over -> shift.now() >= over + shift.lastMinute())
                    .isPresent()) {
                running.end(ShiftEvent.Ending.HELD, "");
            }
        }
    }

    static RefusalException refusal(String sentence) {
        return Refusals.invalid("That won't work", sentence);
    }

    static OperatorAction parse(String words) {
        try {
            return OperatorAction.parse(words);
        } catch (IllegalArgumentException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    void acknowledge() {
        OnCallShift shift = shift();
        if (shift.paged().isPresent() && shift.acknowledged().isEmpty()) {
            running.add(ShiftEvent.Acknowledge::new);
        }
    }

    /// Actions take seconds, and run one at a time.
    CompletableFuture<Outcome> act(OperatorAction action) {
        LiveShop shop = running.shop();
        synchronized (running) {
            Optional<ShiftEvent.Action> underway = shift().underway();
            if (underway.isPresent()) {
                throw Refusals.conflict(
                        "One at a time",
                        "That wasn't started. Wait until “" + underway.get().command() + "” is done.");
            }
            running.add(second -> new ShiftEvent.Action(second, action));
        }
        return CompletableFuture.supplyAsync(
                () -> carryOut(shop, action), Thread.ofPlatform().daemon().name("action")::start);
    }

    private Outcome carryOut(LiveShop shop, OperatorAction action) {
        try {
            return finish(false, shop.act(action));
        } catch (ShopException e) {
            // Only a refusal guarantees that nothing has changed.
            return finish(e.reason() == ShopException.Reason.REFUSED, e.sentence());
        } catch (InterruptedException _) {
            return finish(true, "The shop has stopped.");
        }
    }

    private Outcome finish(boolean refused, String reply) {
        String text = HumanFormat.truncate(reply, CHARACTERS_MAX - 1);
        running.add(second ->
                refused ? new ShiftEvent.Refused(second, text) : new ShiftEvent.Done(second, Optional.of(text)));
        return new Outcome(refused, text);
    }

    /// Runs a read-only SQL statement.
    QueryResult query(String sql) {
        return asked(() -> running.shop().telemetry().query(sql));
    }

    static <T> T asked(Supplier<T> question) {
        try {
            return question.get();
        } catch (ShopException e) {
            throw refusal(e.sentence());
        } catch (IllegalArgumentException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    /// Tells a mock round's interviewer what the candidate has opened.
    void noteLook(List<SignalDetail> parts) {
        if (!running.attempt().round().isEmpty() && !parts.isEmpty()) {
            String titles = parts.stream()
                    .map(part -> part.evidence().map(Evidence::title).orElse(part.title()))
                    .distinct()
                    .collect(Collectors.joining("; "));
            running.add(second -> new ShiftEvent.Look(second, HumanFormat.truncate(titles, CHARACTERS_MAX)));
        }
    }

    /// @param key of evidence that a page has shown, or that's visible now
    void pin(String key) {
        LiveShop shop = running.shop();
        List<Evidence> seen = Stream.concat(
                        Stream.ofNullable(running.shown().get(key)), shop.telemetry().evidence(key).stream())
                .toList();
        if (seen.isEmpty()) {
            throw refusal("That evidence is no longer available. Open it again.");
        }
        List<IncidentSignal> signals = drill.signals().stream()
                .filter(signal -> seen.stream().anyMatch(signal::isShownBy))
                .toList();
        OptionalInt visible = signals.stream()
                .filter(IncidentSignal::decides)
                .flatMap(signal -> signal.when().stream())
                .filter(clue ->
                        seen.stream().anyMatch(each -> clue.foundIn(each).isPresent()))
                .flatMap(clue -> shop.sighting(clue).stream())
                .mapToInt(LiveShop.Sighting::second)
                .min();
        OptionalInt first = firstLogged(shop, key);
        synchronized (running) {
            List<ShiftEvent.Pin> pins = shift().pins();
            if (pins.stream().anyMatch(pin -> pin.key().equals(key))) {
                return;
            }
            if (pins.size() >= OnCallShift.PINS_MAX) {
                throw refusal("You can keep " + OnCallShift.PINS_MAX + " pins. Remove a weaker one first.");
            }
            List<String> ids = signals.stream().map(IncidentSignal::id).toList();
            running.add(
                    second -> new ShiftEvent.Pin(second, key, seen.getFirst().title(), ids, visible, first));
        }
    }

    /// The second in which a log message first appeared; empty for other evidence.
    private static OptionalInt firstLogged(LiveShop shop, String key) {
        return shop.telemetry().logs().stream()
                .filter(group -> group.evidence().key().equals(key))
                .mapToInt(SignalDetailBuilder::first)
                .findFirst();
    }

    void unpin(String key) {
        if (shift().pins().stream().anyMatch(pin -> pin.key().equals(key))) {
            running.add(second -> new ShiftEvent.Unpin(second, key));
        }
    }

    /// @param about the names of the affected journeys, or `nothing`; may be empty
    /// @param next minutes until the next update; may be empty
    void tell(String text, List<String> about, String next) {
        List<String> known = Stream.concat(UserJourney.OF_CUSTOMERS.stream().map(UserJourney::id), Stream.of("nothing"))
                .toList();
        if (!known.containsAll(about)) {
            throw refusal("Say what's affected with " + ErrorText.either(known) + ".");
        }
        if (about.contains("nothing") && about.size() > 1) {
            throw refusal("Choose either “nothing” or what's affected, not both.");
        }
        String minutes = next.replaceFirst("(?<=\\d) ?m(in)?$", "");
        if (!next.isEmpty() && !(minutes.matches("[1-9]\\d{0,2}") && Integer.parseInt(minutes) <= NEXT_MINUTES_MAX)) {
            throw refusal("Promise the next update in 1 to " + NEXT_MINUTES_MAX + " minutes, such as 10m.");
        }
        String update = checked(text);
        running.add(second -> new ShiftEvent.Tell(second, update, about, IncidentAttemptLog.number(minutes)));
    }

    void note(String text) {
        String note = checked(text);
        running.add(second -> new ShiftEvent.Note(second, note));
    }

    private static String checked(String text) {
        if (text.isBlank() || text.length() > CHARACTERS_MAX) {
            throw refusal("Enter between 1 and " + CHARACTERS_MAX + " characters.");
        }
        return text.strip();
    }

    /// Declares the incident over, which starts the last minute of observation.
    void declareOver() {
        synchronized (running) {
            OnCallShift shift = shift();
            if (shift.paged().isEmpty()) {
                throw refusal("The pager hasn't rung yet.");
            }
            if (shift.underway().isPresent()) {
                throw refusal("Wait until your last action is done.");
            }
            if (shift.declaredOver().isEmpty()) {
                running.add(ShiftEvent.Over::new);
            }
        }
    }
}
