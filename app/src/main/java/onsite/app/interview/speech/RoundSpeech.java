package onsite.app.interview.speech;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.answers.SubjectSource;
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

    /// Marks each round whose recording is still being transcribed, so that nobody reads it without those words.
    public SubjectSource awaitedBy(SubjectSource rounds) {
        return new SubjectSource() {
            @Override
            public String kind() {
                return rounds.kind();
            }

            @Override
            public Optional<Subject> find(UserContext user, String id) {
                // Check this first, so that a transcript that is stored meanwhile isn't missed.
                boolean transcribing = recordings.progress(user.person(), id).isPresent();
                return rounds.find(user, id).map(subject -> transcribing ? subject.whileTranscribing() : subject);
            }
        };
    }
}
