package onsite.app.platform.store;

import java.time.Instant;
import java.util.List;
import onsite.exercise.KebabCaseEnum;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;

/// A recording's transcript. All times are milliseconds since it began.
///
/// @param recorded when the microphone was on
/// @param typed when the person typed or drew
/// @param firstCode when an editor got its first line of code that isn't a comment
public record Transcript(
        Instant began,
        State state,
        List<TimeRange> recorded,
        SpeechTranscript speech,
        List<TimeRange> typed,
        List<Long> firstCode) {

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
    }

    public static Transcript without(Instant began, State state) {
        return new Transcript(began, state, List.of(), SpeechTranscript.NONE, List.of(), List.of());
    }
}
