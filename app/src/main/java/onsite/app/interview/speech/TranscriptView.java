package onsite.app.interview.speech;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.FeedbackLink;
import onsite.app.platform.html.FormattedTime;
import onsite.localmodels.speech.TimeRange;
import onsite.localmodels.speech.Utterance;

/// View model of a transcript and its feedback.
///
/// @param name of the session
/// @param back address of the round's debrief, or of the page to rehearse on
/// @param delete where to post to delete the transcript
/// @param progress percent transcribed; empty once that's over
/// @param trouble why something is missing; empty if nothing is
/// @param report empty while it's being transcribed, and if no word was recognized
/// @param words the reading of a rehearsal; a round's is in its debrief
/// @param others rehearsals of the same story
public record TranscriptView(
        String name,
        String address,
        String back,
        String delete,
        boolean isRehearsal,
        Optional<Integer> progress,
        String trouble,
        Optional<Report> report,
        Optional<FeedbackLink> words,
        List<Link> others) {
    private static final long GAP_MIN = 10_000;
    private static final long PARAGRAPH_PAUSE = 2_500;
    private static final int PARAGRAPH_MAX = 240;

    public record Link(String name, String address, FormattedTime at) {}

    /// @param kind `said`, `event` or `gap`
    public record Line(long at, String kind, String text) {
        public String time() {
            return SpeechFeedback.clock(at);
        }
    }

    /// @param main the most important finding, if one stands out
    /// @param spoken total speaking time, such as `1:22`
    public record Report(
            Optional<SpeechFeedback> main,
            List<SpeechFeedback> findings,
            SpeechTimeline chart,
            List<Line> lines,
            String spoken) {

        static Report of(AlignedTranscript heard) {
            List<SpeechFeedback> findings = heard.findings();
            List<TimeRange> silent = new SilenceDetector(heard).idle();
            return new Report(
                    findings.stream()
                            .filter(each -> each.tone() != SpeechFeedback.Tone.PLAIN)
                            .min(Comparator.comparing(SpeechFeedback::tone)),
                    findings,
                    SpeechTimeline.of(heard, silent),
                    transcript(heard, silent),
                    SpeechFeedback.clock(TimeRange.total(heard.voice())));
        }
    }

    public String headline() {
        return progress.isPresent()
                ? "Transcribing your recording"
                : report.map(it -> it.main().map(SpeechFeedback::title).orElse("Here's what you said"))
                        .orElse("There's no transcript");
    }

    /// The unrecorded intervals that are long enough to mention.
    static List<TimeRange> gaps(AlignedTranscript heard) {
        return heard.unrecorded(List.of(new TimeRange(0, heard.occasion().length()))).stream()
                .filter(gap -> gap.length() >= GAP_MIN)
                .toList();
    }

    private static List<Line> transcript(AlignedTranscript heard, List<TimeRange> silent) {
        List<Line> lines = new ArrayList<>();
        heard.occasion().events().forEach(event -> lines.add(new Line(event.at(), "event", event.text())));
        heard.firstLines().forEach(at -> lines.add(new Line(at, "event", "You wrote your first line of code.")));
        silent.forEach(
                time -> lines.add(new Line(time.from(), "gap", SpeechFeedback.length(time.length()) + " of silence")));
        gaps(heard)
                .forEach(time -> lines.add(
                        new Line(time.from(), "event", SpeechFeedback.length(time.length()) + " weren't recorded.")));
        List<Long> breaks = lines.stream().map(Line::at).toList();
        long end = Long.MIN_VALUE;
        for (Utterance said : heard.sentences()) {
            long from = said.time().from();
            if (end + PARAGRAPH_PAUSE > from
                    && lines.getLast().text().length() < PARAGRAPH_MAX
                    && breaks.stream().noneMatch(new TimeRange(lines.getLast().at(), from)::contains)) {
                Line last = lines.removeLast();
                lines.add(new Line(last.at(), "said", last.text() + " " + said.text()));
            } else {
                lines.add(new Line(from, "said", said.text()));
            }
            end = said.time().to();
        }
        lines.sort(Comparator.comparingLong(Line::at));
        return lines;
    }
}
