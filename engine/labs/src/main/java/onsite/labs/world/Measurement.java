package onsite.labs.world;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// A performance metric that's computed from one story's run. Lower is better.
///
/// @param label such as `Messages per post`
/// @param unit such as `ms`; may be empty
public record Measurement(String label, String unit, Story story, ToDoubleFunction<SimulatedRun> value) {
    /// Counts all messages of the run, including heartbeats and other background traffic.
    public static Measurement messages(String label, Story story) {
        return new Measurement(label, "", story, run -> run.network().messages());
    }

    public static Measurement messagesPerRequest(Story story) {
        return new Measurement("Messages per request", "", story, Measurement::perRequest);
    }

    private static double perRequest(SimulatedRun run) {
        return (double) run.network().messages() / run.answers().size();
    }

    /// Measures the mean response time.
    public static Measurement responseTime(Story story) {
        return new Measurement("Response time", "ms", story, run -> meanMillis(run.answers()));
    }

    public static double meanMillis(List<CompletedRequest> answers) {
        return answers.stream().mapToInt(CompletedRequest::millis).average().orElse(0);
    }

    /// Counts the requests that match.
    public static Measurement count(String label, Story story, Predicate<CompletedRequest> counts) {
        return new Measurement(label, "", story, run -> run.answers(counts).size());
    }
}
