/// Transcribes recorded speech into timestamped sentences.
///
/// In: an [AudioBuffer], which is an unlinked file, so that no crash can leave it behind. Out: [SpeechTranscript], with
/// the voiced intervals and the sentences. [SpeechToText] runs the transcription in a low-priority subprocess
/// ([TranscriptionProcess]). There, [VoiceActivityDetector] detects speech by its pitch, [Transcriber] passes only
/// those parts to [Whisper], and [SentenceSegmenter] timestamps each sentence.
///
/// In a conversation, [SpokenTurns] cuts the recording at pauses, and [LiveTranscriber] keeps Whisper loaded
/// between them, or asks the server of its [Recognizers]. [InterviewTerms], [OwnNames] and [SpokenComplexity] fix the
/// spelling.
///
/// All times are milliseconds since the start of the recording. Supports only English, and doesn't tell speakers apart.
@NullMarked
package onsite.localmodels.speech;

import org.jspecify.annotations.NullMarked;
