package onsite.app.speaking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import onsite.app.TestModels;
import onsite.app.speaking.RecordedSession.Event;
import onsite.app.speaking.RecordedSession.Leg;
import onsite.app.speaking.SpeechFeedback.Tone;
import onsite.app.store.Transcript;
import onsite.career.story.Story;
import onsite.career.story.StorySection;
import onsite.listening.hearing.SpeechTranscript;
import onsite.listening.hearing.TimeRange;
import onsite.listening.hearing.Utterance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the debrief makes of a transcript. Times are seconds here.
class AlignedTranscriptTest {
    private static final Instant START = Instant.parse("2026-12-01T10:00:00Z");
    private static final List<TimeRange> ALL = List.of(span(0, 300));
    private static final String APPROACH = "I'd use a hash map.";
    private static final Story STORY = new Story(
            "Stale prices",
            Map.of(
                    StorySection.SITUATION, "Carts showed yesterday's prices.",
                    StorySection.ACTION, "We gave every price a version.",
                    StorySection.RESULT, "Complaints fell from 40 a day to zero."),
            "",
            new TreeSet<>());

    private static TimeRange span(long from, long to) {
        return new TimeRange(1000 * from, 1000 * to);
    }

    private static Utterance said(long at, String text) {
        return new Utterance(span(at, at + 10), text);
    }

    private static RecordedSession occasion(RecordedSession.Type type, Event... events) {
        var part = new RecordedSession.Part(
                type, "Two Sum", ALL, Optional.of(STORY).filter(_ -> type == RecordedSession.Type.STORY));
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
        return heard.findings(Optional.empty()).stream()
                .map(each -> each.title() + ": " + each.result())
                .toList();
    }

    @Test
    void anApproachComesBeforeTheCodeOrAfterIt() {
        assertThat(findings(heard(
                        occasion(RecordedSession.Type.CODING),
                        ALL,
                        ALL,
                        said(40, APPROACH),
                        said(230, "It's linear."))))
                .contains(
                        "You described an approach before you coded: in time",
                        "Your code came before its complexity: 2 min late");
        assertThat(findings(heard(occasion(RecordedSession.Type.CODING), ALL, ALL, said(150, APPROACH))))
                .contains(
                        "Your code came before your approach: 50 s late",
                        "Onsite didn't hear you state the complexity: missing");
        assertThat(findings(heard(occasion(RecordedSession.Type.CODING), ALL, ALL, said(102, APPROACH))))
                .contains("You described an approach: said");
    }

    @Test
    void nobodyIsBlamedForWhatWasNotRecorded() {
        AlignedTranscript late = heard(
                occasion(RecordedSession.Type.CODING),
                List.of(span(95, 170)),
                List.of(span(100, 140)),
                said(150, APPROACH));

        assertThat(findings(late))
                .containsExactly(
                        "You described an approach: said", "Onsite didn't hear you state the complexity: unknown");
        assertThat(TranscriptView.Report.of(late, Optional.empty()).lines())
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
        assertThat(heard.findings(Optional.empty())).singleElement().satisfies(finding -> {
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
    void aDesignNeedsATradeOff() {
        assertThat(findings(heard(
                        occasion(RecordedSession.Type.DESIGN),
                        ALL,
                        ALL,
                        said(5, "How many users are there?"),
                        said(90, "If the cache dies, we're slow."))))
                .contains(
                        "You asked a question out loud: said",
                        "You talked about a failure: said",
                        "Onsite heard no trade-off: missing");
    }

    private static AlignedTranscript told(String ending) {
        return heard(
                occasion(RecordedSession.Type.STORY),
                ALL,
                List.of(),
                said(0, "Sales dropped by half, because carts had old prices."),
                said(10, "I gave every price a version."),
                said(20, ending));
    }

    @Test
    void aStoryNeedsItsResult() {
        assertThat(findings(told("We tested it in one store.")))
                .contains("Your story was short: 0:30", "Onsite heard no result: missing");
        assertThat(findings(told("The complaints fell to zero."))).contains("You got to the result: said");
        assertThat(findings(told("In the end, my manager thanked me."))).contains("This sounds like your result: said");
    }

    @Test
    void backgroundThatSharesWordsWithTheResultIsNoResult() {
        AlignedTranscript heard = heard(
                occasion(RecordedSession.Type.STORY),
                ALL,
                List.of(),
                said(0, "Our team handled complaints, which never fell to zero."),
                said(10, "I gave every price a version."),
                said(20, "We tested it in one store."));
        assertThat(findings(heard)).contains("Onsite heard no result: missing");
    }

    @Test
    void whatWasNotThoughtAboutIsNotBroughtUpAndAButCanBeATradeOff() {
        assertThat(SentenceClassifier.isEdgeCase("I haven't thought about edge cases."))
                .isFalse();
        assertThat(SentenceClassifier.isTradeOff("That's cheaper for us, but then we can't count the clicks."))
                .isTrue();
    }

    @Test
    @Tag("slow")
    void aResultMayBeToldInOtherWords() {
        var embedder = TestModels.models().embedder();

        assertThat(told("Nobody complains anymore, down from dozens every day.").findings(embedder))
                .extracting(SpeechFeedback::title)
                .contains("You got to the result");
        assertThat(told("We tested it in one store.").findings(embedder))
                .extracting(SpeechFeedback::title)
                .contains("Onsite heard no result");
    }
}
