package onsite.coach.readiness;

import java.util.List;
import onsite.coach.loop.InterviewSkillArea;

/// The estimated probability of passing one kind of round.
///
/// @param practice the probability predicted from practice alone; mock rounds are compared with it later
/// @param low the lower bound of the 80% interval
/// @param high its upper bound
/// @param practiced how many of its topics were practiced
/// @param mocks how many mock rounds of this kind count
/// @param reason in a sentence or two
/// @param raises at most three suggestions, the best first
public record RoundReadiness(
        InterviewSkillArea discipline,
        double practice,
        double chance,
        double low,
        double high,
        int practiced,
        int mocks,
        String reason,
        List<ReadinessTip> raises) {

    public RoundReadiness {
        raises = List.copyOf(raises);
    }

    private static final double ON_TRACK = 0.6;

    /// Whether there's anything to estimate it from.
    public boolean isKnown() {
        return practiced + mocks > 0;
    }

    public boolean isOnTrack() {
        return isKnown() && chance >= ON_TRACK;
    }

    /// How many of ten such rounds the candidate would pass.
    public int inTen() {
        return (int) Math.round(10 * chance);
    }

    /// Such as `Coding: 45–72%`. Always show it with its reason.
    public String range() {
        return discipline.label() + ": " + Math.round(100 * low) + "–" + Math.round(100 * high) + "%";
    }
}
