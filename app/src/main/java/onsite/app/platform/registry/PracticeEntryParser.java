package onsite.app.platform.registry;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.text.RecordJson;
import onsite.coach.memory.Rating;
import org.jspecify.annotations.Nullable;

/// A fast-path parser for [PracticeEntry] JSON exactly as Onsite writes it; [RecordJson] handles anything else. Startup
/// reads all of these entries, and in a cold JVM, Jackson takes several times as long.
final class PracticeEntryParser {
    private record Rated(String json, Optional<Rating> rating) {}

    /// Shared instances, to save memory over years of entries.
    private static final List<Rated> RATINGS = Stream.concat(
                    Stream.of(Rating.values()).map(each -> new Rated('"' + each.id() + '"', Optional.of(each))),
                    Stream.of(new Rated("null", Optional.empty())))
            .toList();

    /// Any number with this many digits fits in a `long`.
    private static final int DIGITS_MAX = 18;

    private final String json;
    private int at;
    private boolean usual = true;

    private PracticeEntryParser(String json) {
        this.json = json;
    }

    /// @return empty unless it's valid, compact, in the record's field order, and without escapes
    static Optional<PracticeEntry> read(String json) {
        try {
            return Optional.ofNullable(new PracticeEntryParser(json).done());
        } catch (IllegalArgumentException e) { // RecordJson says why
            return Optional.empty();
        }
    }

    private @Nullable PracticeEntry done() {
        String cause = text("{\"cause\":\"");
        String exercise = text("\",\"exercise\":\"");
        Optional<Rating> rating = rating("\",\"rating\":");
        String reason = text(",\"reason\":\"");
        long spent = number("\",\"spent\":");
        long time = number(",\"at\":");
        expect("}");
        return usual && at == json.length()
                ? new PracticeEntry(
                        cause,
                        RecordJson.exercise(exercise),
                        rating,
                        reason,
                        Duration.ofMillis(spent),
                        RecordJson.time(time))
                : null;
    }

    private boolean skip(String text) {
        boolean found = json.startsWith(text, at);
        at += found ? text.length() : 0;
        return found;
    }

    private void expect(String text) {
        usual &= skip(text);
    }

    private String text(String before) {
        expect(before);
        int end = at;
        while (end < json.length() && isPlain(json.charAt(end))) {
            end++;
        }
        String text = json.substring(at, end);
        at = end;
        return text;
    }

    private static boolean isPlain(char c) {
        return c >= ' ' && c != '"' && c != '\\';
    }

    private Optional<Rating> rating(String before) {
        expect(before);
        for (Rated each : RATINGS) {
            if (skip(each.json())) {
                return each.rating();
            }
        }
        usual = false;
        return Optional.empty();
    }

    private long number(String before) {
        expect(before);
        if (skip("0")) {
            return 0;
        }
        int start = at;
        long number = 0;
        for (; at < json.length() && '0' <= json.charAt(at) && json.charAt(at) <= '9'; at++) {
            number = 10 * number + (json.charAt(at) - '0');
        }
        usual &= start < at && at - start <= DIGITS_MAX;
        return number;
    }
}
