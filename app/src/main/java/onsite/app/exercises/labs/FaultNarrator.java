package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.List;
import onsite.app.exercises.labs.NarrativeBuilder.Due;
import onsite.app.exercises.labs.NarrativeBuilder.Span;
import onsite.app.exercises.labs.NarrativeLine.Change;
import onsite.app.exercises.labs.NarrativeLine.Weight;
import onsite.app.exercises.labs.StyledText.Tone;
import onsite.labs.world.Fault;
import onsite.labs.world.Replay;
import onsite.labs.world.SimulatedNetwork;

/// Narrates the faults of a story.
record FaultNarrator(Replay replay, NarrativeBuilder storyline) {

    /// Schedules the fault events that no [ServerHandlerStep] covers. At equal times, ends come before beginnings.
    List<Due> due() {
        var ends = new ArrayList<Due>();
        var beginnings = new ArrayList<Due>();
        for (Fault fault : replay.faults()) {
            ends.add(new Due(fault.until(), () -> end(fault)));
            beginnings.add(new Due(fault.at(), () -> begin(fault)));
        }
        ends.addAll(beginnings);
        if (!replay.faults().isEmpty()) {
            int at = replay.calmSince();
            ends.add(new Due(at, () -> tell(at, StyledText.of("From here on, there are no new faults."))));
        }
        return ends;
    }

    private NarrativeLine tell(int at, StyledText sentence) {
        return storyline.add(at, "fault").weigh(Weight.ESSENTIAL).say(sentence);
    }

    private NarrativeLine strike(Fault fault, String pattern, Object... parts) {
        return tell(fault.at(), StyledText.of(pattern, parts).in(Tone.FAULT));
    }

    private void begin(Fault fault) {
        String amount = StyledText.millis(fault.amount());
        switch (fault.kind()) {
            case CRASH -> {
                if (fault.at() > replay.recordedUntil() && !storyline.is(Span.Kind.DOWN, fault.server())) {
                    crash(fault.at(), fault.server(), List.of());
                }
            }
            case PAUSE -> {
                if (!storyline.is(Span.Kind.DOWN, fault.server()) && !storyline.is(Span.Kind.PAUSED, fault.server())) {
                    NarrativeLine line = strike(fault, "{} pauses.", fault.server());
                    storyline.involve(fault.server(), line);
                    storyline.begin(Span.Kind.PAUSED, fault.server(), fault, line);
                }
            }
            case CUT -> {
                NarrativeLine line = strike(
                        fault,
                        "The network cuts off {} from the others{}.",
                        storyline.names(fault.servers()),
                        fault.until() == Fault.FOREVER ? ", for good" : "");
                if (replay.messages().stream().anyMatch(message -> isCaught(message, fault))) {
                    line.say(StyledText.of("That also drops messages in flight."));
                }
                fault.servers().forEach(server -> storyline.begin(Span.Kind.CUT, server, fault, line));
            }
            case LOST -> link(fault, "drops", "");
            case LATE -> link(fault, "delays", " by " + amount);
            case TWICE -> link(fault, "duplicates", "");
            case SLOW_DISK -> strike(fault, "{}, {}'s syncs take {} longer.", during(fault), fault.server(), amount);
            case CLOCK ->
                strike(
                        fault,
                        fault.at() == 0 ? "{}'s clock is {} behind." : "{}'s clock jumps back by {}.",
                        fault.server(),
                        amount);
            case SAME_LUCK -> strike(fault, "{}, all servers draw the same random numbers.", during(fault));
            case FULL_DISK ->
                strike(
                        fault,
                        "{}, {}'s disk is full: another program has left {}.",
                        during(fault),
                        fault.server(),
                        fault.amount() == 0 ? "no room" : "room for only " + DiskNarrator.bytes(fault.amount()));
            case REORDERED ->
                strike(
                        fault,
                        "{}'s disk saves the latest writes first. Only a sync between two writes keeps them in order.",
                        fault.server());
            case TORN -> {} // the crash tells it
        }
    }

    private static boolean isCaught(Replay.Message message, Fault cut) {
        return message.arrived() == Replay.LOST
                && message.sent() < cut.at()
                && cut.lasts(message.sent() + SimulatedNetwork.MILLISECONDS)
                && cut.servers().contains(message.from()) != cut.servers().contains(message.to());
    }

    /// Narrates a link fault, unless it hits so few messages that their own lines describe it.
    private void link(Fault fault, String verb, String amount) {
        if (MessageNarrator.hits(replay, fault).size() > MessageNarrator.FEW || fault.at() > replay.recordedUntil()) {
            strike(
                    fault,
                    "{}, the network {} what {} sends to {}{}.",
                    during(fault),
                    verb,
                    fault.server(),
                    fault.servers().get(1),
                    amount);
        }
    }

    private String during(Fault fault) {
        return fault.until() > replay.end() ? "From now on" : "Until " + StyledText.millis(fault.until());
    }

    private void end(Fault fault) {
        int at = fault.until();
        switch (fault.kind()) {
            case CRASH -> {
                if (at > replay.recordedUntil() && storyline.is(Span.Kind.DOWN, fault.server())) {
                    restart(at, fault.server()).changes.add(new Change(fault.server(), "", ReplayNarrator.UNRECORDED));
                }
            }
            case PAUSE -> {
                if (storyline.is(Span.Kind.PAUSED, fault.server())
                        && lasting(fault).stream().noneMatch(it -> it.server().equals(fault.server()))) {
                    NarrativeLine line = tell(at, StyledText.of("{} resumes.", fault.server()));
                    storyline.involve(fault.server(), line);
                    storyline.end(Span.Kind.PAUSED, fault.server(), line);
                }
            }
            case CUT -> {
                List<Fault> ending = replay.faults().stream()
                        .filter(it -> it.kind() == fault.kind() && it.until() == at)
                        .toList();
                StyledText words = lasting(fault).isEmpty() && fault.equals(ending.getLast())
                        ? StyledText.of("The network works again.")
                        : StyledText.of("The network reconnects {}.", storyline.names(fault.servers()));
                storyline.end(Span.Kind.CUT, fault, tell(at, words));
            }
            case CLOCK ->
                tell(
                        at,
                        StyledText.of(
                                "{}'s clock jumps ahead by {}.", fault.server(), StyledText.millis(fault.amount())));
            case FULL_DISK -> tell(at, StyledText.of("{}'s disk has room again.", fault.server()));
            case LOST, LATE, TWICE, SLOW_DISK, SAME_LUCK, TORN, REORDERED -> {}
        }
    }

    /// The faults of the same kind that are still active when this one ends.
    private List<Fault> lasting(Fault ending) {
        return replay.faults().stream()
                .filter(it -> it.kind() == ending.kind() && it.lasts(ending.until()))
                .toList();
    }

    /// @param events the crash and the writes that it loses; empty if it wasn't recorded
    void crash(int at, String server, List<Replay.Event> events) {
        boolean service = replay.services().contains(server);
        NarrativeLine line = service
                ? storyline.together(at, "down", server, "{} goes down.", "{} go down.")
                : storyline.together(at, "crash", server, "{} crashes.", "{} crash.");
        line.weigh(Weight.ESSENTIAL).sayInstead(line.words().in(Tone.FAULT));
        line.changes.add(new Change(server, "", "is down"));
        DiskNarrator.losses(events).forEach(loss -> line.say(loss.in(Tone.FAULT)));
        if (!service) {
            line.notes.addAll(DiskNarrator.files(server, events));
        }
        storyline.end(Span.Kind.PAUSED, server, line);
        storyline.end(Span.Kind.ASKED, server, line);
        storyline.begin(Span.Kind.DOWN, server, server, line);
    }

    NarrativeLine restart(int at, String server) {
        NarrativeLine line = storyline.together(at, "restart", server, "{} restarts.", "{} restart.");
        storyline.end(Span.Kind.DOWN, server, line);
        return line.weigh(Weight.ESSENTIAL);
    }
}
