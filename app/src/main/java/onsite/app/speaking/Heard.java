package onsite.app.speaking;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.speaking.Occasion.Part;
import onsite.app.store.Transcript;
import onsite.listening.hearing.Said;
import onsite.listening.hearing.Span;
import onsite.listening.models.Embedder;

/// A session's transcripts, aligned with its timeline.
///
/// @param recorded with short gaps from page loads filled in
record Heard(
        Occasion occasion,
        List<Span> recorded,
        List<Span> voice,
        List<Said> sentences,
        List<Span> typed,
        List<Long> firstCode) {
    private static final long PAGE_LOAD = 3_000;

    /// Tolerated unrecorded milliseconds: it takes a moment to find the button and allow the microphone.
    private static final long UNRECORDED_MAX = 20_000;

    static Heard of(Occasion occasion, List<Transcript> transcripts) {
        List<Said> sentences = transcripts.stream()
                .flatMap(each -> each.speech().sentences().stream()
                        .flatMap(said -> occasion.onClock(each.began(), said.time()).stream()
                                .reduce((first, last) -> new Span(first.from(), Math.max(first.to(), last.to())))
                                .map(time -> new Said(time, said.text()))
                                .stream()))
                .sorted(Comparator.comparingLong(said -> said.time().from()))
                .toList();
        List<Span> code = spans(
                occasion,
                transcripts,
                each -> each.firstCode().stream().map(at -> new Span(at, at)).toList(),
                0);
        return new Heard(
                occasion,
                spans(occasion, transcripts, Transcript::recorded, PAGE_LOAD),
                spans(occasion, transcripts, each -> each.speech().voice(), 0),
                sentences,
                spans(occasion, transcripts, Transcript::typed, 0),
                code.stream().map(Span::from).toList());
    }

    private static List<Span> spans(
            Occasion occasion, List<Transcript> transcripts, Function<Transcript, List<Span>> which, long gap) {
        return Span.joined(
                transcripts.stream()
                        .flatMap(each -> which.apply(each).stream()
                                .flatMap(time -> occasion.onClock(each.began(), time).stream()))
                        .toList(),
                gap);
    }

    /// In time order, with untimed ones last. Empty if no word was recognized, which usually means a microphone
    /// problem.
    List<Finding> findings(Optional<Embedder> embedder) {
        if (sentences.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        occasion.parts().stream()
                                .filter(part -> Span.total(part.times()) > Span.total(unrecorded(part.times())))
                                .flatMap(part -> findings(part, embedder).stream()
                                        .map(each -> occasion.parts().size() > 1 ? each.about(part.name()) : each)),
                        new Silences(this).findings().stream())
                .sorted(Comparator.comparing(finding -> finding.at().orElse(Long.MAX_VALUE)))
                .toList();
    }

    private List<Finding> findings(Part part, Optional<Embedder> embedder) {
        return switch (part.type()) {
            case CODING -> new CodingTalk(this, part).findings();
            case DESIGN -> new DesignTalk(this, part).findings();
            case STORY, ANSWER -> new StoryTalk(this, part, embedder).findings();
            case WORK, ELSEWHERE -> List.of();
        };
    }

    /// When each coding problem got its first line of code.
    List<Long> firstLines() {
        return occasion.parts().stream()
                .filter(part -> part.type() == Occasion.Type.CODING)
                .flatMap(part -> new CodingTalk(this, part).code().stream())
                .toList();
    }

    List<Said> sentences(Part part) {
        return sentences.stream()
                .filter(said -> part.contains(said.time().from()))
                .toList();
    }

    /// @param test receives a sentence's transcribed text
    Optional<Said> first(Part part, Predicate<String> test) {
        return sentences(part).stream().filter(said -> test.test(said.text())).findFirst();
    }

    List<Span> unrecorded(List<Span> times) {
        return times.stream().flatMap(time -> time.without(recorded).stream()).toList();
    }

    /// Whether enough was recorded to tell that somebody did *not* say something then.
    boolean covers(List<Span> times) {
        long total = Span.total(times);
        return Span.total(unrecorded(times)) <= Math.min(total / 2, Math.max(UNRECORDED_MAX, total / 20));
    }

    /// A finding for something that the candidate didn't say, hedged if the recording has gaps.
    Finding missing(Part part, String title, String advice) {
        return covers(part.times())
                ? new Finding(Optional.empty(), title, advice, "missing", Finding.Tone.BAD)
                : new Finding(
                        Optional.empty(),
                        title,
                        "Part of the time wasn't recorded, so you may have said it then.",
                        "unknown",
                        Finding.Tone.PLAIN);
    }
}
