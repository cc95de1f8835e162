package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.app.exercises.labs.StyledText.Tone;
import onsite.labs.world.Fault;
import onsite.labs.world.Replay;
import onsite.labs.world.Replay.Message;
import onsite.labs.world.SimulatedNetwork;

/// Tracks and describes the fate of each message. Messages are identified by their index in the replay.
final class MessageNarrator {
    /// A fault that hits more messages gets a line of its own.
    static final int FEW = 2;

    private final Replay replay;
    private final NarrativeBuilder storyline;

    /// The time at which each message was handled.
    private final Map<Integer, Integer> handled = new HashMap<>();

    private final Set<Integer> struck = new HashSet<>();
    private final Set<Integer> delayed = new HashSet<>();

    MessageNarrator(Replay replay, NarrativeBuilder storyline) {
        this.replay = replay;
        this.storyline = storyline;
        replay.steps().forEach(step -> handled.put(step.message(), step.at()));
        for (Fault fault : replay.faults()) {
            List<Integer> hits = hits(replay, fault);
            struck.addAll(hits.subList(0, Math.min(FEW, hits.size())));
            if (fault.kind() == Fault.Kind.LATE) {
                delayed.addAll(hits);
            }
        }
    }

    /// The messages that a link fault hit, excluding duplicates.
    static List<Integer> hits(Replay replay, Fault fault) {
        return IntStream.range(0, fault.kind().hitsLink() ? replay.messages().size() : 0)
                .filter(index -> {
                    Message message = replay.messages().get(index);
                    return !message.again()
                            && fault.lasts(message.sent())
                            && fault.servers().equals(List.of(message.from(), message.to()));
                })
                .boxed()
                .toList();
    }

    Message get(int index) {
        return replay.messages().get(index);
    }

    /// Whether it's one of the first messages that a fault hit, or a duplicate of one.
    boolean isStruck(int index) {
        return struck.contains(get(index).again() ? index - 1 : index);
    }

    boolean isHandled(int index) {
        return handled.containsKey(index);
    }

    boolean isOnTime(int index) {
        Message message = get(index);
        return !message.again() && handled.getOrDefault(index, -1) == message.sent() + SimulatedNetwork.MILLISECONDS;
    }

    /// Whether neither the message nor its duplicate arrives.
    boolean isLost(int index) {
        boolean copied = index + 1 < replay.messages().size() && get(index + 1).again();
        return get(index).arrived() == Replay.LOST && (!copied || get(index + 1).arrived() == Replay.LOST);
    }

    boolean isDelayed(int index) {
        return delayed.contains(index);
    }

    /// Groups messages by method, excluding duplicates.
    List<List<Integer>> byMethod(List<Integer> messages) {
        var groups = new LinkedHashMap<String, List<Integer>>();
        for (int message : messages) {
            if (!get(message).again()) {
                groups.computeIfAbsent(get(message).method(), _ -> new ArrayList<>())
                        .add(message);
            }
        }
        return List.copyOf(groups.values());
    }

    /// Whether one sentence can describe them all: they share a sender or a receiver.
    boolean fit(List<Integer> some, List<Integer> others) {
        var all = new ArrayList<>(some);
        all.addAll(others);
        return each(all, Message::from).size() == 1 || each(all, Message::to).size() == 1;
    }

    private List<String> each(List<Integer> messages, Function<Message, String> part) {
        return messages.stream().map(this::get).map(part).distinct().toList();
    }

    private String names(List<Integer> messages, Function<Message, String> side) {
        return storyline.names(each(messages, side));
    }

    /// Whether two of them have the same sender and the same receiver.
    private boolean repeat(List<Integer> messages) {
        return each(messages, it -> it.from() + " " + it.to()).size() < messages.size();
    }

    private StyledText what(List<Integer> messages) {
        Message first = get(messages.getFirst());
        if (repeat(messages)) {
            return StyledText.of("{} {} messages", StyledText.number(messages.size()), StyledText.code(first.method()));
        }
        return each(messages, Message::arguments).size() == 1
                ? StyledText.call(first.method(), first.arguments())
                : StyledText.code(first.method());
    }

    /// @param messages with the same method, which [#fit]
    StyledText sending(List<Integer> messages) {
        var sentences = new ArrayList<StyledText>();
        sentences.add(StyledText.of(
                each(messages, Message::from).size() == 1 ? "{} sends {} to {}." : "{} send {} to {}.",
                names(messages, Message::from),
                what(messages),
                names(messages, Message::to)));
        fate(messages, messages.stream().filter(this::isLost).toList(), "lost").ifPresent(sentences::add);
        fate(
                        messages,
                        messages.stream()
                                .filter(it -> isDelayed(it) && !isLost(it))
                                .toList(),
                        "delayed")
                .ifPresent(sentences::add);
        return StyledText.joined(sentences);
    }

    private Optional<StyledText> fate(List<Integer> all, List<Integer> some, String fate) {
        if (some.isEmpty()) {
            return Optional.empty();
        }
        String which;
        if (some.size() == all.size()) {
            which = all.size() == 1 ? "It" : "They";
        } else if (repeat(all)) {
            which = StyledText.number(some.size()) + " of them";
        } else {
            which = (some.size() == 1 ? "The one " : "The ones ")
                    + (each(all, Message::from).size() > 1
                            ? "from " + names(some, Message::from)
                            : "to " + names(some, Message::to));
        }
        StyledText words = StyledText.of(some.size() == 1 ? "{} gets {}." : "{} get {}.", which, fate);
        return Optional.of(some.stream().anyMatch(this::isStruck) ? words.in(Tone.FAULT) : words);
    }

    /// Describes how a message arrived. Arrivals with the same description can share a sentence.
    String manner(int index) {
        Message message = get(index);
        if (message.again()) {
            return isHandled(index - 1) ? "again" : "copy";
        }
        return isOnTime(index) ? "" : "sent at " + StyledText.millis(message.sent());
    }

    /// @param messages with the same method and [#manner], which [#fit]
    StyledText arriving(List<Integer> messages) {
        String manner = manner(messages.getFirst());
        StyledText gets = StyledText.of(
                each(messages, Message::to).size() == 1 ? "{} gets {} from {}" : "{} get {} from {}",
                names(messages, Message::to),
                what(messages),
                names(messages, Message::from));
        return switch (manner) {
            case "" -> StyledText.of("{}.", gets);
            case "again" -> StyledText.of("{} a second time.", gets).in(Tone.FAULT);
            case "copy" -> StyledText.of("{}, as a duplicate.", gets).in(Tone.FAULT);
            default ->
                messages.stream().anyMatch(this::isDelayed)
                        ? StyledText.of("Only now, {}, {}.", gets, manner).in(Tone.FAULT)
                        : StyledText.of("{}, {}.", gets, manner);
        };
    }

    /// Describes one message in full, from sending to delivery.
    String journey(int index) {
        Message message = get(index);
        int arrived = message.arrived();
        String end;
        if (arrived == Replay.LOST) {
            end = "lost";
        } else if (arrived == Replay.UNDER_WAY || arrived > replay.end()) {
            end = "still on its way at the end";
        } else {
            int called = handled.getOrDefault(index, arrived);
            end = "arrived at "
                    + StyledText.millis(arrived)
                    + (called == arrived ? "" : ", handled at " + StyledText.millis(called));
        }
        return "%s to %s: %s, %s at %s, %s"
                .formatted(
                        message.from(),
                        message.to(),
                        StyledText.call(message.method(), message.arguments(), Integer.MAX_VALUE),
                        message.again() ? "a duplicate of the one sent" : "sent",
                        StyledText.millis(message.sent()),
                        end);
    }
}
