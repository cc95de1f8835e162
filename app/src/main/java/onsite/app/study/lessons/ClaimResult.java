package onsite.app.study.lessons;

import java.util.List;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.ThroughputChart;
import onsite.app.platform.report.Report;

/// What the reader sees after running a [LessonBlock.Claim].
public sealed interface ClaimResult {
    List<Fact> facts();

    record Fact(String label, String value) {}

    record Simulated(List<Fact> facts, ThroughputChart chart, DesignCanvas canvas) implements ClaimResult {}

    /// @param isFinal false if another run may tell more, because the judge failed or the computer was busy
    record Judged(List<Fact> facts, Report report, boolean isFinal) implements ClaimResult {}
}
