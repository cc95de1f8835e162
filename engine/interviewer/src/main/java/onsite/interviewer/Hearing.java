package onsite.interviewer;

import java.util.List;

/// The interviewer's understanding of a message. Whoever stores the turn takes it as it is.
///
/// @param text empty if the interviewer spoke up by itself, or the candidate answered out loud
/// @param replacesUnfinished whether the text includes the [Transcript#unfinished] line
public record Hearing(String text, boolean replacesUnfinished, Intent intent, List<Observation> observations) {
    public static final Hearing NOTHING = new Hearing("", false, Intent.ASIDE, List.of());

    public Hearing {
        observations = List.copyOf(observations);
    }

    public <T extends Observation> List<T> all(Class<T> type) {
        return observations.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
