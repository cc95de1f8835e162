package onsite.listening.hearing;

import java.util.List;

/// The transcript of a recording.
///
/// @param voice the intervals with speech, even if no word was recognized
/// @param sentences in order
public record Speech(List<Span> voice, List<Said> sentences) {
    public static final Speech NONE = new Speech(List.of(), List.of());

    public Speech {
        voice = List.copyOf(voice);
        sentences = List.copyOf(sentences);
    }
}
