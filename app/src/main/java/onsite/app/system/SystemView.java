package onsite.app.system;

import java.util.List;
import java.util.Optional;
import onsite.app.web.Html;
import onsite.systems.run.SystemGuide;

/// A system: what it does right now, how to break it, and how it works.
///
/// @param live empty unless it runs
/// @param running the name of the system that runs; may be empty
/// @param asked where to practice the interview question about it; may be empty
/// @param failure why it didn't start just now; may be empty
public record SystemView(
        SystemGuide guide,
        Optional<LiveView> live,
        Optional<SystemGuide> running,
        Reading reading,
        String asked,
        String failure) {

    /// What candidates read about it.
    ///
    /// @param rest sections that only this system has
    public record Reading(Html intro, Request request, List<Step> steps, List<Experiment> experiments, Html rest) {}

    /// A request to copy, and its answer.
    public record Request(Html intro, String command, String answer, Html next) {}

    /// A step through the source.
    public record Step(Html sentence, List<File> files) {}

    public record File(String name, Html code) {}

    /// @param hasButton whether the page can set it up
    public record Experiment(Html question, Html watch, Html explanation, boolean hasButton) {}
}
