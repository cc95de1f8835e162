package onsite.app.lesson;

import java.util.List;
import onsite.app.drawing.DesignCanvas;
import onsite.app.drawing.ThroughputChart;
import onsite.app.report.Report;

/// What the reader sees after running a [LessonBlock.Claim].
public sealed interface ClaimResult {
    List<Fact> facts();

    record Fact(String label, String value) {}

    record Simulated(List<Fact> facts, ThroughputChart chart, DesignCanvas canvas) implements ClaimResult {}

    /// @param isFinal false if another run may tell more, because the judge failed or the computer was busy
    record Judged(List<Fact> facts, Report report, boolean isFinal) implements ClaimResult {}
}
