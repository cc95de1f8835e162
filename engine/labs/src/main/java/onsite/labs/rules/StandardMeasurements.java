package onsite.labs.rules;

import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Measurement;
import onsite.labs.world.Story;

/// Performance measurements that several labs share.
final class StandardMeasurements {
    private StandardMeasurements() {}

    /// Counts all messages of the run, including heartbeats and other background traffic.
    static Measurement messagesPerRequest(Story story) {
        return new Measurement(
                "Messages per request",
                "",
                story,
                run -> (double) run.network().messages() / run.answers().size());
    }

    /// Measures the mean response time.
    static Measurement responseTime(Story story) {
        return new Measurement(
                "Response time",
                "ms",
                story,
                run -> run.answers().stream()
                        .mapToInt(StandardMeasurements::took)
                        .average()
                        .orElse(0));
    }

    private static int took(CompletedRequest answer) {
        return answer.end() - answer.start();
    }
}
