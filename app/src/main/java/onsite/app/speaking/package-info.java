/// Records a mock round or a story, transcribes it, and gives feedback on what was said.
///
/// In: audio from the browser, twice a second, with markers for typing ([SpeakingPages]). [AudioBuffers] buffers it
/// until it's complete, has `onsite.listening.hearing` transcribe it, and deletes it. Out: a transcript in the journal,
/// and pages.
///
/// A [RecordedSession] is the recorded round or rehearsal, with its timeline and events. [AlignedTranscript] aligns
/// transcripts with that timeline. [CodingSpeechAnalyzer], [DesignSpeechAnalyzer], [StorySpeechAnalyzer] and
/// [SilenceDetector] each derive [SpeechFeedback]s from it on demand. A finding quotes its evidence, and never changes
/// points or a grade.
///
/// Other features only include a template: `bar.jte` in a room, and `slot.jte` in a debrief or below a rehearsal. Their
/// scripts fetch the rest.
///
/// Rejects audio without the speech-to-text model, and for a round that is paused or over.
@NullMarked
package onsite.app.speaking;

import org.jspecify.annotations.NullMarked;
