package onsite.app.exercises.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import onsite.app.platform.context.RoundPanel;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.UserJourney;
import onsite.incident.live.LiveShop;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvent;

/// The view model of `console.jte` during a shift.
///
/// @param panels empty while the shop starts
/// @param folder with the log files
/// @param round the clock and the interviewer of a mock round
public record ConsoleView(
        OnCallShift shift,
        String address,
        List<ConsolePanelBuilder.Panel> panels,
        List<OperatorActionMenu> menus,
        String folder,
        Optional<RoundPanel> round) {

    public static final List<String> STEPS = List.of("Acknowledge", "Help customers", "Remove the cause", "Postmortem");

    /// An entry in the shift's event feed.
    public record Message(String who, String time, String text, boolean own) {}

    /// @param round only called once the shop is up
    static ConsoleView of(OnCallActions onCall, Supplier<Optional<RoundPanel>> round) {
        OnCallShift shift = onCall.shift();
        String address = onCall.running().attempt().address();
        if (!shift.isReady()) {
            return new ConsoleView(shift, address, List.of(), List.of(), "", Optional.empty());
        }
        LiveShop shop = onCall.running().shop();
        return new ConsoleView(
                shift,
                address,
                new ConsolePanelBuilder(shift, shop.telemetry()).all(),
                OperatorActionMenu.all(shop.telemetry().servers().stream()
                        .map(server -> server.name())
                        .toList()),
                shop.folder().toString(),
                round.get());
    }

    public boolean isRinging() {
        return shift.paged().isPresent() && shift.acknowledged().isEmpty();
    }

    /// The current index into [#STEPS]. It never reveals whether the cause is fixed.
    public int step() {
        return shift.acknowledged().isEmpty() ? 0 : shift.troubled(shift.now()).isEmpty() ? 2 : 1;
    }

    public String elapsed() {
        return HumanFormat.clock(Duration.ofSeconds(shift.now() - shift.paged().orElse(0)));
    }

    /// The user journey with the most affected customers.
    public Optional<UserJourney> worst() {
        return shift.impact().hit().stream().findFirst();
    }

    /// Describes the shop's current health.
    public String recently() {
        return shift.recently(shift.troubled(shift.now()).stream()
                .filter(it -> it != UserJourney.CHECK)
                .findFirst()
                .or(this::worst)
                .orElse(UserJourney.BUY));
    }

    public TimeSeriesChart chart() {
        return IncidentCharts.customers(shift, Optional.empty())
                .marked(shift.now(), IncidentCharts.actions(shift, true));
    }

    /// A status message about the operation in progress; may be empty.
    public String state() {
        return shift.underway()
                .map(_ -> "Working on it… The next action has to wait until this one is done.")
                .or(() -> shift.declaredOver()
                        .map(over -> "The shop keeps running for another "
                                + DebriefPhrases.duration(Math.max(1, over + shift.lastMinute() - shift.now()))
                                + ". Then you name the cause."))
                .orElse("");
    }

    public List<Message> messages() {
        List<Message> messages = new ArrayList<>();
        messages.add(
                new Message("Before your shift", "", shift.drill().handover().strip(), false));
        shift.events().forEach(event -> message(shift, event).ifPresent(messages::add));
        return messages;
    }

    /// Empty for an event that the feed doesn't show.
    static Optional<Message> message(OnCallShift shift, ShiftEvent event) {
        String time = shift.clock(event.second());
        return Optional.ofNullable(
                switch (event) {
                    case ShiftEvent.Ready _ ->
                        new Message("Shop", time, "The shop is open. Look around: what's normal?", false);
                    case ShiftEvent.Page page -> new Message("Pager", time, page.text(), false);
                    case ShiftEvent.NotOver notOver -> new Message("Pager", time, notOver.text(), false);
                    case ShiftEvent.Acknowledge _ -> new Message("You", time, "I'm on it.", true);
                    case ShiftEvent.Action action ->
                        new Message("You", time, HumanFormat.capitalize(action.command()), true);
                    case ShiftEvent.Done done ->
                        new Message("Shop", time, done.text().orElse(""), false);
                    case ShiftEvent.Refused refused -> new Message("Shop", time, refused.text(), false);
                    case ShiftEvent.Tell tell -> {
                        String promise = tell.due()
                                .map(due -> " More by " + shift.minute(due) + ".")
                                .orElse("");
                        yield new Message("You, to customers", time, tell.text() + promise, true);
                    }
                    case ShiftEvent.Note note -> new Message("Your note", time, note.text(), true);
                    case ShiftEvent.Over _ -> new Message("You", time, "It's over.", true);
                    default -> null;
                });
    }
}
