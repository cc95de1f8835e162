package onsite.app.interview.speech;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import onsite.localmodels.speech.TimeRange;

/// A recorded session: a mock round, or one answer to a question. Times are milliseconds on its own clock, which stops
/// during a pause.
///
/// @param name such as `Coding round: Coin Change`
/// @param address of its debrief, or of the page where people rehearse it
/// @param isRehearsal whether it's one answer, outside of a round
/// @param legs the intervals between pauses
record RecordedSession(
        String name, String address, boolean isRehearsal, List<Leg> legs, List<Part> parts, List<Event> events) {

    /// @param time on the session's clock
    record Leg(Instant began, TimeRange time) {}

    enum Type {
        CODING,

        /// An answer that should take two or three minutes.
        STORY,
        ANSWER,
        /// Other work in which Onsite notices typing, such as a design or a bug fix.
        WORK,
        /// Work on another page, where Onsite doesn't notice typing.
        ELSEWHERE
    }

    /// One question.
    ///
    /// @param times several if the candidate came back to it
    record Part(Type type, String name, List<TimeRange> times) {
        boolean contains(long at) {
            return times.stream().anyMatch(time -> time.contains(at));
        }

        boolean isTalk() {
            return type == Type.STORY || type == Type.ANSWER;
        }
    }

    /// @param setback a sentence if something went wrong, or else empty
    record Event(long at, String text, String setback) {}

    long length() {
        return legs.isEmpty() ? 0 : legs.getLast().time().to();
    }

    /// Maps an interval of a recording onto the session's clock, dropping pauses.
    List<TimeRange> onClock(Instant recordingBegan, TimeRange time) {
        return legs.stream()
                .flatMap(leg -> {
                    long shift = recordingBegan.toEpochMilli() - leg.began().toEpochMilli();
                    long from = Math.max(0, time.from() + shift);
                    long to = Math.min(leg.time().length(), time.to() + shift);
                    return from <= to
                            ? Stream.of(new TimeRange(from, to).plus(leg.time().from()))
                            : Stream.empty();
                })
                .toList();
    }
}
