package onsite.app.interview.speech;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.interview.speech.RecordedSession.Event;
import onsite.app.interview.speech.RecordedSession.Part;
import onsite.app.interview.speech.SpeechFeedback.Tone;
import onsite.localmodels.speech.TimeRange;

/// Finds long silences. Only recorded time counts.
record SilenceDetector(AlignedTranscript heard) {
    private static final long IDLE = 30_000;
    private static final long IDLE_IN_STORY = 10_000;
    private static final long LONG = 60_000;
    private static final long WORDLESS = 120_000;
    private static final long READING = 120_000;
    private static final long JUST = 20_000;
    private static final int SHOWN = 3;

    /// Intervals in which the candidate neither spoke nor typed. Allows for reading a question first, and for
    /// taking notes after the answer.
    List<TimeRange> idle() {
        long least = heard.occasion().isRehearsal() ? IDLE_IN_STORY : IDLE;
        return heard.occasion().parts().stream()
                .filter(part -> part.type() != RecordedSession.Type.ELSEWHERE)
                .flatMap(part -> quiet(part)
                        .flatMap(time -> time.without(heard.typed()).stream())
                        .filter(time -> time.length() >= least
                                && time.to() > part.times().getFirst().from() + reading(part, time)))
                .sorted(Comparator.comparingLong(TimeRange::from))
                .toList();
    }

    private long reading(Part part, TimeRange time) {
        TimeRange before = new TimeRange(Math.min(part.times().getFirst().from(), time.from()), time.from());
        return TimeRange.total(before.clip(heard.voice())) < IDLE_IN_STORY / 2
                        && !part.isTalk()
                        && before.clip(heard.typed()).isEmpty()
                ? READING
                : 0;
    }

    private Stream<TimeRange> quiet(Part part) {
        return part.times().stream()
                .flatMap(time -> {
                    List<TimeRange> voice = time.clip(heard.voice());
                    if (!part.isTalk()) {
                        return Stream.of(time);
                    }
                    return voice.isEmpty()
                            ? Stream.empty()
                            : Stream.of(new TimeRange(
                                    voice.getFirst().from(), voice.getLast().to()));
                })
                .flatMap(time -> time.clip(heard.recorded()).stream())
                .flatMap(time -> time.without(heard.voice()).stream());
    }

    /// Reports the longest silences.
    List<SpeechFeedback> findings() {
        List<TimeRange> idle = idle();
        Stream<TimeRange> wordless = heard.occasion().parts().stream()
                .filter(part -> !part.isTalk())
                .flatMap(this::quiet)
                .filter(time -> time.length() >= WORDLESS && 2 * TimeRange.total(time.clip(idle)) < time.length());
        return Stream.concat(
                        longest(idle.stream()).map(this::idle),
                        longest(wordless).map(this::wordless))
                .toList();
    }

    private static Stream<TimeRange> longest(Stream<TimeRange> times) {
        return times.sorted(Comparator.comparingLong(TimeRange::length).reversed())
                .limit(SHOWN);
    }

    private SpeechFeedback idle(TimeRange time) {
        String length = SpeechFeedback.length(time.length());
        if (heard.occasion().isRehearsal()) {
            return new SpeechFeedback(
                    Optional.of(time.from()),
                    "You stopped for " + length,
                    lastWords(time),
                    SpeechFeedback.brief(time.length()),
                    Tone.LATE);
        }
        Optional<Event> cause = heard.occasion().events().stream()
                .filter(event ->
                        new TimeRange(Math.max(0, time.from() - JUST), time.from() + JUST / 4).contains(event.at()))
                .reduce((_, last) -> last);
        String setback = cause.map(Event::setback).orElse("");
        String before = setback.isEmpty()
                ? cause.map(event -> "Right before: " + event.text()).orElseGet(() -> lastWords(time))
                : setback;
        String advice = setback.isEmpty()
                ? "It's fine to think, but say what you're thinking about."
                : "Say what you're checking, even if it's only a guess.";
        return new SpeechFeedback(
                Optional.of(time.from()),
                setback.isEmpty() ? "You went quiet for " + length : "You went quiet after your code failed",
                ((setback.isEmpty() ? "You didn't type, either. " : "For " + length + ", you neither spoke nor typed. ")
                                        + before)
                                .strip()
                        + " "
                        + advice,
                SpeechFeedback.brief(time.length()),
                time.length() >= LONG ? Tone.BAD : Tone.PLAIN);
    }

    private String lastWords(TimeRange time) {
        return heard.sentences().stream()
                .filter(said -> said.time().from() < time.from() && said.time().to() > time.from() - JUST)
                .reduce((_, last) -> last)
                .map(said -> "Your last words were " + SpeechFeedback.quote(said.text()))
                .orElse("");
    }

    private SpeechFeedback wordless(TimeRange time) {
        boolean working = 4 * TimeRange.total(time.clip(heard.typed())) > time.length();
        return new SpeechFeedback(
                Optional.of(time.from()),
                (working ? "You worked for " : "You went ") + SpeechFeedback.length(time.length()) + " without a word",
                "Say what each step is for as you go, so your interviewer can follow.",
                SpeechFeedback.brief(time.length()),
                Tone.LATE);
    }
}
