package onsite.app.platform.rounds;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.exercise.KebabCaseEnum;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;

/// A recording's transcript. All times are milliseconds since it began.
///
/// @param recorded when the microphone was on
/// @param typed when the person typed or drew
/// @param firstCode when an editor got its first line of code that isn't a comment
/// @param sent the speech that became messages to the interviewer; absent unless it was hands-free
public record Transcript(
        Instant began,
        State state,
        List<TimeRange> recorded,
        SpeechTranscript speech,
        List<TimeRange> typed,
        List<Long> firstCode,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<TimeRange>> sent) {

    public enum State implements KebabCaseEnum {
        /// It's being recorded or transcribed, or Onsite was stopped meanwhile.
        OPEN,
        FAILED,
        DONE
    }

    public Transcript {
        recorded = List.copyOf(recorded);
        typed = List.copyOf(typed);
        firstCode = List.copyOf(firstCode);
        sent = sent.map(List::copyOf);
    }

    public Transcript(
            Instant began,
            State state,
            List<TimeRange> recorded,
            SpeechTranscript speech,
            List<TimeRange> typed,
            List<Long> firstCode) {
        this(began, state, recorded, speech, typed, firstCode, Optional.empty());
    }

    /// Leaves out the sentences that the conversation already has.
    public Transcript withoutSent() {
        List<TimeRange> messages = sent.orElse(List.of());
        List<Utterance> rest = speech.sentences().stream()
                .filter(said -> said.time().clip(messages).isEmpty())
                .toList();
        return new Transcript(began, state, recorded, new SpeechTranscript(speech.voice(), rest), typed, firstCode);
    }

    public static Transcript without(Instant began, State state) {
        return new Transcript(began, state, List.of(), SpeechTranscript.NONE, List.of(), List.of());
    }
}
