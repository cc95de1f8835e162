package onsite.systemdesign.session;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.coach.session.TimedEvent;
import onsite.debrief.Moment;
import onsite.debrief.Timeline;
import onsite.debrief.Timeline.Entry;
import onsite.debrief.Timeline.Kind;
import onsite.interviewer.Line;
import onsite.interviewer.Topic;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.drawing.DrawingDescription;

/// Lays out an interview for its debrief, and cuts it off at a moment that the candidate wants to try again.
///
/// @param item its index in its mock round
public record DesignTimeline(DesignSession session, List<TimedEvent<DesignEvent>> events, int item) {
    private record Field(String heading, String text) {}

    /// The conversation, a model's runs, and each version of the drawing, the notes and the estimates, in order.
    public Timeline all() {
        SortedMap<Integer, List<Entry>> byEvent = work();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).event() instanceof DesignEvent.Simulate run) {
                byEvent.put(
                        i,
                        new ArrayList<>(List.of(
                                new Entry(Kind.RESULT, moment(events.get(i).at()), run.report()))));
            }
        }
        for (int i = 0; i < session.lines().size(); i++) {
            byEvent.computeIfAbsent(session.transcript().position(i), _ -> new ArrayList<>())
                    .add(line(i));
        }
        return new Timeline(byEvent.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(entry -> entry.moment().at()))
                .toList());
    }

    /// The line with this index in the transcript.
    public Entry line(int index) {
        Line line = session.lines().get(index);
        Instant at = events.get(session.transcript().position(index)).at();
        return new Entry(line.byCandidate() ? Kind.CANDIDATE : Kind.INTERVIEWER, moment(at), line.words());
    }

    public Moment moment(Instant at) {
        return new Moment(item, at, Duration.between(session.began(), at));
    }

    /// When the drawing began.
    public Optional<Moment> firstDrawing() {
        return first(event -> event instanceof DesignEvent.Draw);
    }

    private Optional<Moment> first(Predicate<DesignEvent> which) {
        return events.stream()
                .filter(each -> which.test(each.event()))
                .findFirst()
                .map(each -> moment(each.at()));
    }

    /// By the position of its event. Of several changes to a field in a row, only the last one.
    private SortedMap<Integer, List<Entry>> work() {
        SortedMap<Integer, List<Entry>> work = new TreeMap<>();
        Map<String, String> latest = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            TimedEvent<DesignEvent> each = events.get(i);
            boolean isReplaced = i + 1 < events.size()
                    && isSameField(each.event(), events.get(i + 1).event());
            for (Field field : isReplaced ? List.<Field>of() : fields(each.event())) {
                String text = field.text().strip();
                if (!text.equals(latest.getOrDefault(field.heading(), ""))) {
                    latest.put(field.heading(), text);
                    String entry = field.heading() + (text.isEmpty() ? "(deleted)" : text);
                    work.computeIfAbsent(i, _ -> new ArrayList<>()).add(new Entry(Kind.WORK, moment(each.at()), entry));
                }
            }
        }
        return work;
    }

    private static boolean isSameField(DesignEvent one, DesignEvent next) {
        if (one instanceof DesignEvent.Estimate first && next instanceof DesignEvent.Estimate second) {
            return first.id().equals(second.id());
        }
        return one.getClass().equals(next.getClass());
    }

    private List<Field> fields(DesignEvent event) {
        return switch (event) {
            case DesignEvent.Begin begin when !begin.drawing().isEmpty() -> List.of(drawing(begin.drawing()));
            case DesignEvent.Draw(String text) -> List.of(drawing(text));
            case DesignEvent.Note(String api, String data) ->
                List.of(new Field("API:\n", api), new Field("Tables and keys:\n", data));
            case DesignEvent.Estimate(String id, String text) ->
                session.interview().estimates().stream()
                        .filter(each -> each.id().equals(id))
                        .map(each -> new Field("Estimate for “" + each.label() + "”: ", text))
                        .toList();
            default -> List.of();
        };
    }

    /// The drawing, the notes and the estimates as they are now; empty if there are none.
    public String currentWork() {
        Map<String, String> latest = new LinkedHashMap<>();
        events.stream()
                .flatMap(each -> fields(each.event()).stream())
                .forEach(field -> latest.put(field.heading(), field.text().strip()));
        return latest.entrySet().stream()
                .filter(field -> !field.getValue().isEmpty())
                .map(field -> field.getKey() + field.getValue())
                .collect(Collectors.joining("\n"));
    }

    private static Field drawing(String board) {
        return new Field("Drawing:\n", DrawingDescription.of(DiagramLayout.without(board)));
    }

    /// The events before a moment, moved so that the moment is now.
    ///
    /// @param round the id of the mock round that the new interview belongs to
    public List<TimedEvent<DesignEvent>> before(Instant moment, Instant now, String round) {
        int end = 1;
        while (end < events.size()
                && (events.get(end).at().isBefore(moment)
                        || isNote(events.get(end).event()))) {
            end++;
        }
        while (isReplacedByNext(events.get(end - 1).event())) {
            end--;
        }
        Duration shift = Duration.between(moment, now);
        List<TimedEvent<DesignEvent>> kept = new ArrayList<>();
        for (TimedEvent<DesignEvent> each : events.subList(0, end)) {
            DesignEvent event = each.event() instanceof DesignEvent.Begin begin ? begin.in(round) : each.event();
            if (!(event instanceof DesignEvent.Measure
                    || event instanceof DesignEvent.End
                    || event instanceof DesignEvent.Guess)) {
                kept.add(new TimedEvent<>(
                        event, Collections.min(List.of(now, each.at().plus(shift)))));
            }
        }
        return kept;
    }

    /// These belong to the event before them.
    private static boolean isNote(DesignEvent event) {
        return event instanceof DesignEvent.Observe
                || event instanceof DesignEvent.Blank
                || event instanceof DesignEvent.Freeze;
    }

    /// The first pieces of a spoken message.
    private static boolean isReplacedByNext(DesignEvent event) {
        return event instanceof DesignEvent.Withdraw
                || (event instanceof DesignEvent.Talk talk && talk.reply().topic() instanceof Topic.Unfinished);
    }
}
