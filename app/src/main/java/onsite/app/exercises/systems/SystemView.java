package onsite.app.exercises.systems;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.html.Html;
import onsite.systems.run.SystemGuide;

/// View model of a system's page: its live state, experiments and walkthrough.
///
/// @param live empty unless it's running
/// @param running the system that is currently running, if any
/// @param asked the URL of its design interview; may be empty
/// @param failure why it just failed to start; may be empty
public record SystemView(
        SystemGuide guide,
        Optional<LiveSystemView> live,
        Optional<SystemGuide> running,
        Reading reading,
        String asked,
        String failure) {

    /// Whether the page can run this experiment now, and has no guess for it yet.
    public boolean asksForGuess(int experiment) {
        return !guide.experiments().get(experiment).guesses().isEmpty()
                && live.filter(now -> !now.guesses().containsKey(experiment))
                        .filter(now -> now.experiment() != experiment || !now.needsRepair())
                        .isPresent();
    }

    /// The system's documentation.
    ///
    /// @param rest sections that only this system has
    public record Reading(Html intro, Request request, List<Step> steps, List<Experiment> experiments, Html rest) {}

    /// An example request to copy, and its response.
    public record Request(Html intro, String command, String answer, Html next) {}

    /// One step of the source walkthrough.
    public record Step(Html sentence, List<File> files) {}

    public record File(String name, Html code) {}

    /// @param hasButton whether the page can set it up
    public record Experiment(Html question, Html watch, Html explanation, boolean hasButton) {}
}
