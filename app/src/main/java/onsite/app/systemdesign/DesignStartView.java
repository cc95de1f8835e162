package onsite.app.systemdesign;

import java.util.List;
import java.util.Optional;
import onsite.app.web.ExerciseThumbnail;
import onsite.app.web.FormattedTime;
import onsite.design.DesignInterview;
import onsite.exercise.interview.Level;

/// The view model of a design interview's start page.
///
/// @param level that the primary button starts
/// @param past newest first
public record DesignStartView(DesignInterview interview, ExerciseThumbnail sketch, Level level, List<Past> past) {

    /// @param score such as `14 of 20`; empty while it's open
    public record Past(String address, Level level, boolean open, String score, FormattedTime at) {}

    public DesignStartView {
        past = List.copyOf(past);
    }

    public Optional<Past> open() {
        return past.stream().filter(Past::open).findFirst();
    }

    public List<Past> finished() {
        return past.stream().filter(each -> !each.open()).toList();
    }

    /// Describes the system's scale at a level. The exact numbers are drawn anew each time.
    public String size(Level level) {
        return switch (level) {
            case JUNIOR -> "An early-stage product, where a few machines are enough";
            case SENIOR -> "An established product, with thousands of requests a second";
            case STAFF -> "A global product, which has to survive losing a region";
        };
    }
}
