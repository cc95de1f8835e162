/// Records a mock round or a story, transcribes it, measures its timing, and hands its words to a reader.
///
/// In: audio from the browser, twice a second, with markers for typing ([SpeakingPages]). [AudioBuffers] buffers it
/// until it's complete, has `onsite.localmodels.speech` transcribe it, and deletes it. Out: a transcript in the
/// journal, and pages.
///
/// Hands-free, each response has the turns that were heard ([TurnOutbox]). The browser sends them to the
/// interviewer like typed messages, so they outlive the transcript.
///
/// A [RecordedSession] is the recorded round or rehearsal, with its timeline and events. [AlignedTranscript] aligns
/// transcripts with that timeline. It, [StorySpeechAnalyzer] and [SilenceDetector] derive [SpeechFeedback]s on demand,
/// from times alone. They never change a grade.
///
/// Only a reader judges the words: [RoundSpeech] adds them to a round's lines, and [RehearsalSubjects] offers those
/// of a rehearsal. Deleting a transcript erases the text of its debrief, too.
///
/// Other features only include a template: `bar.jte` in a room, and `slot.jte` in a debrief or below a rehearsal. Their
/// scripts fetch the rest.
///
/// Rejects audio without the speech-to-text model, and for a round that is paused or over.
@NullMarked
package onsite.app.interview.speech;

import org.jspecify.annotations.NullMarked;
