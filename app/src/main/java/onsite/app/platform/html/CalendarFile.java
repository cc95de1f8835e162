package onsite.app.platform.html;

import biweekly.Biweekly;
import biweekly.ICalendar;
import biweekly.component.VEvent;
import biweekly.util.DateTimeComponents;
import biweekly.util.Duration;
import biweekly.util.ICalDate;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.stream.Collectors;

/// Writes an iCalendar file (RFC 5545). If an event keeps its id, importing it again replaces it.
public final class CalendarFile {
    private static final int OCTETS_MAX = 75;

    private final ICalendar calendar = new ICalendar();
    private final int revision;
    private final Instant made;

    /// @param name the subject, such as `Plan`
    /// @param revision must increase whenever an event is moved (RFC 5545 §3.8.7.4)
    public CalendarFile(String name, int revision, Instant made) {
        this.revision = revision;
        this.made = made;
        calendar.setProductId("-//Onsite//" + name + "//EN");
    }

    /// Adds an all-day event that shows as free.
    public void add(String id, LocalDate date, String summary, String description) {
        event(id, summary, description, false)
                .setDateStart(new ICalDate(
                        new DateTimeComponents(date.getYear(), date.getMonthValue(), date.getDayOfMonth()), false));
    }

    /// Adds an event that takes an hour. It has no time zone, so a calendar shows the time that the
    /// candidate typed, whichever zone the server is in (RFC 5545 §3.3.5).
    ///
    /// @param busy whether it blocks that hour
    public void add(String id, LocalDateTime start, String summary, String description, boolean busy) {
        VEvent event = event(id, summary, description, busy);
        event.setDateStart(Date.from(start.toInstant(ZoneOffset.UTC)));
        event.setDuration(Duration.builder().hours(1).build());
    }

    private VEvent event(String id, String summary, String description, boolean busy) {
        var event = new VEvent();
        event.setTransparency(!busy);
        event.setUid("onsite-" + id);
        event.setDateTimeStamp(Date.from(made));
        event.setSequence(revision);
        event.setSummary(withoutControls(summary));
        if (!description.isEmpty()) {
            event.setDescription(withoutControls(description));
        }
        calendar.addEvent(event);
        return event;
    }

    /// Text may have no control characters except tabs and line breaks (RFC 5545 §3.3.11).
    private static String withoutControls(String text) {
        return text.replaceAll("\\R", "\n").replaceAll("[\\p{Cc}&&[^\\t\\n]]", " ");
    }

    /// The file's contents.
    public String text() {
        // Biweekly folds lines by characters, not octets.
        return Biweekly.write(calendar)
                .go()
                .replace("\r\n ", "")
                .lines()
                // Make the time floating here: Biweekly converts through the server's zone, which shifts at DST.
                .map(line -> line.replaceFirst("^(DTSTART:[0-9T]+)Z$", "$1"))
                .map(CalendarFile::folded)
                .collect(Collectors.joining());
    }

    /// At most 75 octets to a line, and no character is split (RFC 5545 §3.1).
    private static String folded(String line) {
        var folded = new StringBuilder();
        int octets = 0;
        for (int point : line.codePoints().toArray()) {
            int size = Character.toString(point).getBytes(StandardCharsets.UTF_8).length;
            if (octets + size > OCTETS_MAX) {
                folded.append("\r\n ");
                octets = 1;
            }
            folded.appendCodePoint(point);
            octets += size;
        }
        return folded.append("\r\n").toString();
    }
}
