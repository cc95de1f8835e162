package onsite.app.speaking;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.speaking.RecordedSession.Part;
import onsite.app.speaking.SpeechFeedback.Tone;
import onsite.listening.hearing.TimeRange;
import onsite.listening.hearing.Utterance;

/// Checks whether the candidate stated an approach and its complexity before writing code.
record CodingSpeechAnalyzer(AlignedTranscript heard, Part part) {
    /// Tolerance in milliseconds: people start typing while they finish a thought, and timestamps are a second off.
    private static final long TOGETHER = 5_000;

    /// Without any code, report nothing as missing before this many milliseconds.
    private static final long THINKING = 180_000;

    List<SpeechFeedback> findings() {
        Optional<Utterance> approach = heard.first(part, text -> SentenceClassifier.isApproach(text, part.name()));
        Optional<Utterance> complexity = heard.first(part, SentenceClassifier::isComplexity);
        return Stream.of(
                        heard.first(part, SentenceClassifier::isQuestion)
                                .filter(said -> code().filter(
                                                code -> code < said.time().from())
                                        .isEmpty())
                                .map(said -> SpeechFeedback.quoting(
                                        said, "You asked a question out loud", "", "said", Tone.PLAIN)),
                        approach.map(this::approach)
                                .or(
                                        () -> missing(
                                                "Onsite heard no approach",
                                                "You didn't mention a technique or a step. Before you type, say what you'll do: “I'll keep the values in a hash set.”")),
                        complexity
                                .map(this::complexity)
                                .or(
                                        () -> missing(
                                                "Onsite didn't hear you state the complexity",
                                                "Say the time and space complexity with your approach, before your interviewer has to ask.")),
                        heard.first(part, SentenceClassifier::isEdgeCase)
                                .map(said -> SpeechFeedback.quoting(
                                        said, "You brought up an edge case", "", "said", Tone.PLAIN)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<SpeechFeedback> missing(String title, String advice) {
        return code().isPresent() || TimeRange.total(part.times()) > THINKING
                ? Optional.of(heard.missing(part, title, advice))
                : Optional.empty();
    }

    /// The time of the first line of code, if the microphone was on.
    Optional<Long> code() {
        return heard.firstCode().stream().filter(part::contains).findFirst();
    }

    private SpeechFeedback approach(Utterance said) {
        return timed(
                        said,
                        "You described an approach",
                        "You described an approach before you coded",
                        "Your code came before your approach",
                        "Explain it first, so your interviewer can stop you if it won't work.")
                .marked("Approach");
    }

    private SpeechFeedback complexity(Utterance said) {
        return timed(
                        said,
                        "You gave a complexity",
                        "You gave a complexity before you coded",
                        "Your code came before its complexity",
                        "Say it with your approach, so your interviewer can ask for a faster one.")
                .marked("Complexity");
    }

    private SpeechFeedback timed(Utterance said, String plain, String early, String late, String advice) {
        long after = code().map(code -> said.time().from() - code).orElse(0L);
        if (after < -TOGETHER) {
            String detail = "That was " + SpeechFeedback.length(-after) + " before your first line of code.";
            return SpeechFeedback.quoting(said, early, detail, "in time", Tone.GOOD);
        }
        if (after > TOGETHER && heard.covers(new TimeRange(0, said.time().from() - after).clip(part.times()))) {
            String detail = "Onsite first heard it " + SpeechFeedback.length(after) + " after your first line of code. "
                    + advice;
            return SpeechFeedback.quoting(said, late, detail, SpeechFeedback.brief(after) + " late", Tone.LATE);
        }
        return SpeechFeedback.quoting(said, plain, "", "said", Tone.PLAIN);
    }
}
