package onsite.app.speaking;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.speaking.RecordedSession.Part;
import onsite.app.speaking.SpeechFeedback.Tone;
import onsite.listening.hearing.TimeRange;

/// Checks whether the candidate asked questions, and discussed trade-offs and failures, in a design interview.
record DesignSpeechAnalyzer(AlignedTranscript heard, Part part) {
    /// Report nothing as missing in a part shorter than this many milliseconds.
    private static final long SHORT = 180_000;

    List<SpeechFeedback> findings() {
        return Stream.of(
                        find(
                                SentenceClassifier::isQuestion,
                                "You asked a question out loud",
                                "Question",
                                "Onsite heard no question",
                                "Ask about users, scale and what matters most, and do it out loud. A real interviewer can't read what you type."),
                        find(
                                SentenceClassifier::isTradeOff,
                                "You talked about a trade-off",
                                "Trade-off",
                                "Onsite heard no trade-off",
                                "When you choose a part, say what it costs you: “The downside of the cache is stale data.”"),
                        find(
                                SentenceClassifier::isFailure,
                                "You talked about a failure",
                                "Failure",
                                "Onsite heard nothing about failures",
                                "Bring it up before your interviewer does: “If the cache goes down, the database gets every read.”"))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<SpeechFeedback> find(
            Predicate<String> cue, String title, String mark, String missing, String advice) {
        return heard.first(part, cue)
                .map(said -> SpeechFeedback.quoting(said, title, "", "said", Tone.PLAIN)
                        .marked(mark))
                .or(() -> Optional.of(heard.missing(part, missing, advice))
                        .filter(_ -> TimeRange.total(part.times()) > SHORT));
    }
}
