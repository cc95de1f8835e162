package onsite.app.interview.speech;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import onsite.localmodels.speech.TimeRange;

/// A timeline of speaking and typing. Positions are percentages of the width, so it fits every screen.
///
/// @param top where the bars begin, in pixels: the labels are above
public record SpeechTimeline(
        List<Bar> voice,
        List<Bar> typed,
        List<Bar> silent,
        List<Bar> unrecorded,
        List<Mark> marks,
        int top,
        String end) {
    private static final int ROW = 18;

    /// A label's width, as a fraction of a phone screen.
    private static final double NAME = 0.24;

    public record Bar(String x, String width) {}

    /// @param leftward whether its name ends at the line, so that it stays inside
    public record Mark(String name, String x, int y, boolean leftward) {}

    static SpeechTimeline of(AlignedTranscript heard, List<TimeRange> silent) {
        long length = Math.max(1, heard.occasion().length());
        List<Double> taken = new ArrayList<>(); // how far each row is filled
        List<Mark> marks = new ArrayList<>();
        for (long code : heard.firstLines().stream().sorted().toList()) {
            double x = (double) code / length;
            boolean leftward = x > 1 - NAME;
            double left = leftward ? x - NAME : x;
            int row = 0;
            while (row < taken.size() && taken.get(row) > left) {
                row++;
            }
            if (row == taken.size()) {
                taken.add(0.0);
            }
            taken.set(row, left + NAME);
            marks.add(new Mark("Code", percent(x), ROW * row, leftward));
        }
        return new SpeechTimeline(
                bars(heard.voice(), length),
                bars(heard.typed(), length),
                bars(silent, length),
                bars(TranscriptView.gaps(heard), length),
                marks,
                ROW * taken.size() + ROW / 2,
                SpeechFeedback.clock(length));
    }

    private static List<Bar> bars(List<TimeRange> times, long length) {
        return TimeRange.joined(times, length / 400).stream()
                .map(time -> new Bar(
                        percent((double) time.from() / length),
                        percent(Math.max(0.002, (double) time.length() / length))))
                .toList();
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.2f%%", 100 * share);
    }
}
