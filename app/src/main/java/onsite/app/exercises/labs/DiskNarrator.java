package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import onsite.app.platform.text.TextLayout;
import onsite.labs.world.Replay;
import onsite.labs.world.Replay.Event;

/// Describes disk events in the storage labs.
final class DiskNarrator {
    private static final Set<Event.Kind> KINDS = Set.of(Event.Kind.WRITE, Event.Kind.READ, Event.Kind.FULL);

    /// In the lab about orders, each line of this file is a parcel.
    private static final String SHIPMENTS = "shipments";

    private static final int END_MAX = 70;

    private DiskNarrator() {}

    static boolean isAboutDisks(Event event) {
        return KINDS.contains(event.kind())
                || (event.kind() == Event.Kind.APPEND && event.target().equals(SHIPMENTS));
    }

    static String bytes(long count) {
        return StyledText.count(count, "byte", "bytes");
    }

    static String read(Event read) {
        return "reads " + bytes(number(read.target())) + " from its disk";
    }

    static String refused(Event full) {
        return "can't append %s to %s: the disk is full".formatted(bytes(number(full.text())), full.target());
    }

    /// Describes a write, eliding the spaces that pad a page.
    static String written(Event write) {
        String text = afterSpace(write.text()).replaceAll(" [ …]{3,}", " … ");
        return "writes %s to %s at byte %s"
                .formatted(
                        TextLayout.cut(text, NarrativeLine.NOTE_MAX),
                        write.target(),
                        StyledText.number(number(write.text())));
    }

    /// Describes what survives a crash. A file's end matters most, because that's where writes get lost.
    ///
    /// @param events the crash, and those that follow it
    static List<String> files(String server, List<Event> events) {
        List<String> files = events.stream()
                .filter(event -> event.kind() == Event.Kind.FILE)
                .map(file -> {
                    String text =
                            afterSpace(file.text()).replaceAll(" {4,}", " … ").replace("\n", "\\n");
                    String end = text.substring(Math.max(0, text.length() - END_MAX));
                    String content = (end.length() < text.length() ? ", ending in \"…" : ": \"") + end + "\"";
                    return "%s's file %s has %s%s"
                            .formatted(server, file.target(), bytes(number(file.text())), end.isEmpty() ? "" : content);
                })
                .toList();
        return !files.isEmpty()
                ? files
                : events.stream()
                        .limit(1)
                        .map(crash -> crash.text().equals("{}")
                                ? "is empty"
                                : "has " + TextLayout.cut(StyledText.value(crash.text()), Replay.DISK_CHARACTERS_MAX))
                        .map(disk -> server + "'s disk " + disk)
                        .toList();
    }

    /// Describes the writes that a crash lost or tore.
    static List<StyledText> losses(List<Event> events) {
        var sentences = new ArrayList<StyledText>();
        var lost = new LinkedHashMap<String, Integer>();
        for (Event event : events) {
            if (event.kind() == Event.Kind.LOSS && number(event.text()) == 0) {
                lost.merge(event.target(), 1, Integer::sum);
            } else if (event.kind() == Event.Kind.LOSS) {
                sentences.add(StyledText.of(
                        "A write to {} is torn: the disk has saved only the first {} of its {}.",
                        StyledText.code(event.target()),
                        StyledText.number(number(event.text())),
                        bytes(number(afterSpace(event.text())))));
            }
        }
        lost.forEach((file, count) -> sentences.add(
                count == 1
                        ? StyledText.of("A write to {} wasn't synced yet, and is lost.", StyledText.code(file))
                        : StyledText.of(
                                "{} writes to {} weren't synced yet, and are lost.",
                                StyledText.number(count),
                                StyledText.code(file))));
        return sentences;
    }

    private static String afterSpace(String text) {
        return text.substring(text.indexOf(' ') + 1);
    }

    /// Parses the leading number, or returns 0: an imported story may contain anything.
    private static long number(String text) {
        String first = text.split(" ", 2)[0];
        return first.matches("\\d{1,9}") ? Long.parseLong(first) : 0;
    }
}
