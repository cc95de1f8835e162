package onsite.coach.readiness;

import java.time.Instant;
import onsite.coach.loop.InterviewSkillArea;

/// A mock round's outcome, with the prediction for it.
///
/// @param predicted the readiness on that morning, before calibration by any mock
/// @param outcome 0 strong no, 1/3 no, 2/3 yes, 1 strong yes
public record MockResult(InterviewSkillArea discipline, double predicted, double outcome, Instant at) {
    public MockResult {
        if (!(predicted >= 0 && predicted <= 1 && outcome >= 0 && outcome <= 1)) {
            throw new IllegalArgumentException("a mock with an outcome of " + outcome + ", predicted " + predicted);
        }
    }
}
