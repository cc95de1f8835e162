package onsite.app.interview.speech;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.speech.RecordedSession.Part;
import onsite.app.platform.rounds.Transcript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;

/// A session's transcripts, aligned with its timeline.
///
/// @param recorded with short gaps from page loads filled in
record AlignedTranscript(
        RecordedSession occasion,
        List<TimeRange> recorded,
        List<TimeRange> voice,
        List<Utterance> sentences,
        List<TimeRange> typed,
        List<Long> firstCode) {
    private static final long PAGE_LOAD = 3_000;

    /// Tolerance in milliseconds: people start typing while they begin to speak, and timestamps are a second off.
    private static final long TOGETHER = 5_000;

    /// Tolerated unrecorded milliseconds: it takes a moment to find the button and allow the microphone.
    private static final long UNRECORDED_MAX = 20_000;

    static AlignedTranscript of(RecordedSession session, List<Transcript> transcripts) {
        List<Utterance> sentences = transcripts.stream()
                .flatMap(each -> each.speech().sentences().stream()
                        .flatMap(said -> session.onClock(each.began(), said.time()).stream()
                                .reduce((first, last) -> new TimeRange(first.from(), Math.max(first.to(), last.to())))
                                .map(time -> new Utterance(time, said.text()))
                                .stream()))
                .sorted(Comparator.comparingLong(said -> said.time().from()))
                .toList();
        List<TimeRange> code = spans(
                session,
                transcripts,
                each -> each.firstCode().stream()
                        .map(at -> new TimeRange(at, at))
                        .toList(),
                0);
        return new AlignedTranscript(
                session,
                spans(session, transcripts, Transcript::recorded, PAGE_LOAD),
                spans(session, transcripts, each -> each.speech().voice(), 0),
                sentences,
                spans(session, transcripts, Transcript::typed, 0),
                code.stream().map(TimeRange::from).toList());
    }

    private static List<TimeRange> spans(
            RecordedSession session,
            List<Transcript> transcripts,
            Function<Transcript, List<TimeRange>> which,
            long gap) {
        return TimeRange.joined(
                transcripts.stream()
                        .flatMap(each -> which.apply(each).stream()
                                .flatMap(time -> session.onClock(each.began(), time).stream()))
                        .toList(),
                gap);
    }

    /// In time order, with untimed ones last. Empty if no word was recognized, which usually means a microphone
    /// problem.
    List<SpeechFeedback> findings() {
        if (sentences.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        occasion.parts().stream()
                                .filter(part ->
                                        TimeRange.total(part.times()) > TimeRange.total(unrecorded(part.times())))
                                .flatMap(part -> findings(part).stream()
                                        .map(each -> occasion.parts().size() > 1 ? each.about(part.name()) : each)),
                        new SilenceDetector(this).findings().stream())
                .sorted(Comparator.comparing(finding -> finding.at().orElse(Long.MAX_VALUE)))
                .toList();
    }

    private List<SpeechFeedback> findings(Part part) {
        return switch (part.type()) {
            case CODING -> silentStart(part).stream().toList();
            case STORY, ANSWER -> new StorySpeechAnalyzer(this, part).findings();
            case WORK, ELSEWHERE -> List.of();
        };
    }

    /// Reports code that came before any speech. Only a reader can tell whether speech was an approach.
    private Optional<SpeechFeedback> silentStart(Part part) {
        return firstLine(part)
                .filter(code -> covers(new TimeRange(0, code).clip(part.times())))
                .filter(code ->
                        sentences(part).stream().allMatch(said -> said.time().from() > code + TOGETHER))
                .map(code -> new SpeechFeedback(
                        Optional.of(code),
                        "You coded before you said anything",
                        "Explain your approach first, so your interviewer can stop you if it won't work.",
                        "silent",
                        SpeechFeedback.Tone.LATE));
    }

    /// Empty if the microphone was off.
    private Optional<Long> firstLine(Part part) {
        return firstCode.stream().filter(part::contains).findFirst();
    }

    /// When each coding problem got its first line of code.
    List<Long> firstLines() {
        return occasion.parts().stream()
                .filter(part -> part.type() == RecordedSession.Type.CODING)
                .flatMap(part -> firstLine(part).stream())
                .toList();
    }

    List<Utterance> sentences(Part part) {
        return sentences.stream()
                .filter(said -> part.contains(said.time().from()))
                .toList();
    }

    /// The words that were said during a part, for a reader; may be empty.
    String text(Part part) {
        return sentences(part).stream().map(Utterance::text).collect(Collectors.joining(" "));
    }

    List<TimeRange> unrecorded(List<TimeRange> times) {
        return times.stream().flatMap(time -> time.without(recorded).stream()).toList();
    }

    /// Whether enough was recorded to tell that somebody did *not* say something then.
    boolean covers(List<TimeRange> times) {
        long total = TimeRange.total(times);
        return TimeRange.total(unrecorded(times)) <= Math.min(total / 2, Math.max(UNRECORDED_MAX, total / 20));
    }
}
