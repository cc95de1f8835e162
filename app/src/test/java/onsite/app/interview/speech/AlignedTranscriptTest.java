package onsite.app.interview.speech;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import onsite.app.interview.speech.RecordedSession.Event;
import onsite.app.interview.speech.RecordedSession.Leg;
import onsite.app.interview.speech.SpeechFeedback.Tone;
import onsite.app.platform.rounds.Transcript;
import onsite.localmodels.speech.SpeechTranscript;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;
import org.junit.jupiter.api.Test;

/// What the debrief makes of a transcript. Times are seconds here.
class AlignedTranscriptTest {
    private static final Instant START = Instant.parse("2026-12-01T10:00:00Z");
    private static final List<TimeRange> ALL = List.of(span(0, 300));
    private static final String APPROACH = "I'd use a hash map.";

    private static TimeRange span(long from, long to) {
        return new TimeRange(1000 * from, 1000 * to);
    }

    private static Utterance said(long at, String text) {
        return new Utterance(span(at, at + 10), text);
    }

    private static RecordedSession occasion(RecordedSession.Type type, Event... events) {
        var part = new RecordedSession.Part(type, "Two Sum", ALL);
        return new RecordedSession(
                "",
                "",
                type == RecordedSession.Type.STORY,
                List.of(new Leg(START, ALL.getFirst())),
                List.of(part),
                List.of(events));
    }

    /// The first line of code comes at 100.
    private static AlignedTranscript heard(
            RecordedSession session, List<TimeRange> recorded, List<TimeRange> typed, Utterance... said) {
        var speech = new SpeechTranscript(Stream.of(said).map(Utterance::time).toList(), List.of(said));
        return AlignedTranscript.of(
                session,
                List.of(new Transcript(START, Transcript.State.DONE, recorded, speech, typed, List.of(100_000L))));
    }

    private static List<String> findings(AlignedTranscript heard) {
        return heard.findings().stream()
                .map(each -> each.title() + ": " + each.result())
                .toList();
    }

    @Test
    void codeBeforeAnySpeechIsNoticedAndNoWordsArePraised() {
        RecordedSession coding = occasion(RecordedSession.Type.CODING);
        String silent = "You coded before you said anything: silent";

        assertThat(findings(heard(coding, ALL, ALL, said(150, APPROACH)))).contains(silent);
        assertThat(findings(heard(coding, ALL, ALL, said(102, APPROACH), said(200, "It's linear."))))
                .isEmpty();
    }

    @Test
    void nobodyIsBlamedForWhatWasNotRecorded() {
        AlignedTranscript late = heard(
                occasion(RecordedSession.Type.CODING),
                List.of(span(95, 170)),
                List.of(span(100, 140)),
                said(150, APPROACH));

        assertThat(findings(late)).isEmpty();
        assertThat(TranscriptView.Report.of(late).lines())
                .extracting(TranscriptView.Line::text)
                .contains("95 seconds weren't recorded.");
    }

    @Test
    void aMutedMicrophoneIsNoSilence() {
        assertThat(findings(heard(occasion(RecordedSession.Type.CODING), ALL, List.of())))
                .isEmpty();
    }

    @Test
    void aSilenceSaysWhatHadJustHappened() {
        var failed = new Event(128_000, "You ran your tests: wrong answer.", "A test run had just failed.");
        AlignedTranscript heard = heard(
                occasion(RecordedSession.Type.WORK, failed),
                ALL,
                List.of(span(100, 125), span(215, 300)),
                said(80, APPROACH),
                said(120, "Hm."),
                said(210, "I see."));

        // The first 80 seconds went to reading.
        assertThat(heard.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.time()).isEqualTo("2:10");
            assertThat(finding.detail())
                    .startsWith("For 80 seconds, you neither spoke nor typed. A test run had just failed.");
            assertThat(finding.tone()).isEqualTo(Tone.BAD);
        });
    }

    @Test
    void typingIsNoSilenceButMinutesOfItAreNoticed() {
        assertThat(findings(heard(occasion(RecordedSession.Type.WORK), ALL, List.of(span(20, 300)), said(5, "Okay."))))
                .containsExactly("You worked for 4 minutes without a word: 4 min");
        assertThat(findings(heard(occasion(RecordedSession.Type.ELSEWHERE), ALL, List.of(), said(5, "Okay."))))
                .containsExactly("You went 4 minutes without a word: 4 min");
    }

    @Test
    void aPauseIsNotOnTheClock() {
        var paused = new RecordedSession(
                "",
                "",
                false,
                List.of(new Leg(START, span(0, 20)), new Leg(START.plusSeconds(200), span(20, 60))),
                List.of(),
                List.of());

        assertThat(heard(paused, ALL, List.of(), said(50, "On the phone."), said(210, "Back."))
                        .sentences())
                .containsExactly(said(30, "Back."));
    }

    @Test
    void aStoryIsTimedAndItsWordsAreLeftToAReader() {
        RecordedSession story = occasion(RecordedSession.Type.STORY);
        AlignedTranscript heard =
                heard(story, ALL, List.of(), said(0, "Carts had old prices."), said(10, "Complaints fell to zero."));

        assertThat(findings(heard)).containsExactly("Your story was short: 0:20");
        assertThat(heard.text(story.parts().getFirst())).isEqualTo("Carts had old prices. Complaints fell to zero.");
    }
}
