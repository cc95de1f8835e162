package onsite.app.interview.speech;

import java.util.List;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;

/// Gives a round's reader what the candidate said aloud, except for what became a message.
public record RoundSpeech(AppContext app, AudioBuffers recordings) {
    /// The transcript of the time that went to one item, without pauses; may be empty.
    public String during(UserContext user, RoundState round, RoundExerciseState item) {
        List<Transcript> transcripts = new TranscriptStore(user.journal())
                .of(round.id().text()).stream().map(Transcript::withoutSent).toList();
        if (transcripts.isEmpty()) {
            return "";
        }
        RecordedSession session = new RecordedSessionLoader(app, user).of(round);
        return AlignedTranscript.of(session, transcripts).text(session.parts().get(item.index()));
    }

    /// Nobody should read a round without its last words.
    public boolean isTranscribing(UserContext user, RoundState round) {
        return recordings.progress(user.person(), round.id().text()).isPresent();
    }
}
