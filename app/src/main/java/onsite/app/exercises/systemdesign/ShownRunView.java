package onsite.app.exercises.systemdesign;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.drawing.ThroughputChart;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;

/// The view model of a run that a model asked for.
public record ShownRunView(DesignEvent.Simulate run, DesignSession now) {
    /// @param quotes the candidate's words that the model took it from
    public record Taken(String sentence, List<String> quotes) {}

    private Optional<DeepDiveQuestion> dive() {
        return now.interview().dive(run.dive());
    }

    /// Without a required path, the numbers describe a system that doesn't do the work.
    public boolean hasNumbers() {
        return run.unmet().isEmpty();
    }

    /// `good`, `bad`, or empty if there was no objective to meet.
    public String tone() {
        if (!hasNumbers() || now.results().misses(dive(), run.outcome())) {
            return "bad";
        }
        return dive().filter(DeepDiveQuestion::isGrowth).isPresent() ? "" : "good";
    }

    public String headline() {
        if (!hasNumbers()) {
            return "Something is missing";
        }
        return switch (tone()) {
            case "bad" -> "Objective missed";
            case "good" -> "It held";
            default -> "Bottleneck: " + MetricFormat.label(run.outcome().bottleneck());
        };
    }

    public ThroughputChart chart() {
        return ThroughputChart.of(run.outcome());
    }

    public DesignCanvas canvas() {
        return DesignCanvas.inInterview(now.board(), "", run.outcome().busy());
    }

    public List<Taken> taken() {
        var heard = new DesignHeardView(now);
        Stream<Taken> routes = heard.routes().stream()
                .filter(route -> !route.quotes().isEmpty())
                .map(route -> new Taken(route.words(), route.quotes()));
        Stream<Taken> settings = heard.settings().stream()
                .filter(setting -> !setting.quote().isEmpty())
                .map(setting -> new Taken(setting.words(), List.of(setting.quote())));
        return Stream.concat(routes, settings).toList();
    }
}
