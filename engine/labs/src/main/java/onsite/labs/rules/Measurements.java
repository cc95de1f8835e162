package onsite.labs.rules;

import onsite.labs.world.Answer;
import onsite.labs.world.Measurement;
import onsite.labs.world.Story;

/// Grades that several labs give.
final class Measurements {
    private Measurements() {}

    /// All messages of the run, routine ones included.
    static Measurement messagesPerRequest(Story story) {
        return new Measurement(
                "Messages per request",
                "",
                story,
                run -> (double) run.network().messages() / run.answers().size());
    }

    /// The mean.
    static Measurement responseTime(Story story) {
        return new Measurement(
                "Response time",
                "ms",
                story,
                run -> run.answers().stream()
                        .mapToInt(Measurements::took)
                        .average()
                        .orElse(0));
    }

    private static int took(Answer answer) {
        return answer.end() - answer.start();
    }
}
