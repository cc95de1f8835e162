package onsite.app.interview.speech;

import java.util.List;
import java.util.Optional;
import onsite.app.interview.speech.SpeechFeedback.Tone;
import onsite.localmodels.speech.Utterance;

/// Measures an answer's length.
record StorySpeechAnalyzer(AlignedTranscript heard, RecordedSession.Part part) {
    private static final long SHORTEST = 45_000;
    private static final long LONGEST = 210_000;

    List<SpeechFeedback> findings() {
        List<Utterance> said = heard.sentences(part);
        return said.isEmpty()
                ? List.of()
                : List.of(length(
                        said.getFirst().time().from(), said.getLast().time().to()));
    }

    /// In a round, the answers to follow-up questions come after the story, so it may be shorter.
    private SpeechFeedback length(long from, long to) {
        long length = to - from;
        boolean story = part.type() == RecordedSession.Type.STORY && heard.covers(part.times());
        boolean brief = story && length < SHORTEST;
        boolean wordy = story && length > LONGEST && heard.occasion().isRehearsal();
        String advice = brief
                ? " A story usually takes two to three minutes. Say more about what you did."
                : wordy ? " Aim for two to three minutes, and leave the details for follow-up questions." : "";
        return new SpeechFeedback(
                Optional.of(from),
                brief ? "Your story was short" : wordy ? "Your story ran long" : "You began your answer",
                "It took " + SpeechFeedback.clock(length) + " from your first word to your last." + advice,
                SpeechFeedback.clock(length),
                brief || wordy ? Tone.LATE : Tone.PLAIN);
    }
}
