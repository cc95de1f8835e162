package onsite.localmodels.speech;

import java.util.List;

/// The transcript of a recording.
///
/// @param voice the intervals with speech, even if no word was recognized
/// @param sentences in order
public record SpeechTranscript(List<TimeRange> voice, List<Utterance> sentences) {
    public static final SpeechTranscript NONE = new SpeechTranscript(List.of(), List.of());

    public SpeechTranscript {
        voice = List.copyOf(voice);
        sentences = List.copyOf(sentences);
    }
}
