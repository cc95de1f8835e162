package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.Tab;
import onsite.incident.drill.DiffLine;
import onsite.incident.drill.Evidence;

/// One section of a signal's detail view, rendered by `opened.jte`.
///
/// @param evidence pinned by the section's button
public record SignalDetail(
        String title, Optional<Evidence> evidence, Body body, Optional<EquivalentToolCommands> recipe) {

    /// @param folder with the log files
    public record View(String address, String folder, List<SignalDetail> parts) {}

    public sealed interface Body {}

    public record Nothing() implements Body {}

    public record Rows(List<String> columns, List<List<String>> rows) implements Body {}

    public record Text(String text) implements Body {}

    public record Curve(String reading, TimeSeriesChart chart) implements Body {}

    public record Diff(List<DiffLine> lines) implements Body {}

    public record Waterfall(List<Bar> bars) implements Body {}

    /// Buttons that open further details, each by its key.
    ///
    /// @param id of the element in which the details appear
    public record Tools(String id, List<Tab> buttons) implements Body {}

    /// One span in a trace waterfall.
    ///
    /// @param name indented by its depth
    /// @param from such as `14.4%`
    public record Bar(String name, String details, String error, String from, String width, String time) {}

    SignalDetail(String title, Body body) {
        this(title, Optional.empty(), body, Optional.empty());
    }

    SignalDetail(String title, Evidence evidence, Body body) {
        this(title, Optional.of(evidence), body, Optional.empty());
    }

    SignalDetail with(EquivalentToolCommands how) {
        return new SignalDetail(title, evidence, body, Optional.of(how));
    }
}
