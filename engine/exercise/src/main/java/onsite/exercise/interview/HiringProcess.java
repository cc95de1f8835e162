package onsite.exercise.interview;

import java.util.List;
import java.util.Optional;

/// The hiring process, from application to start date. All figures are typical values.
///
/// @param weeks from application to offer
/// @param stages in order; not empty
/// @param funnel how many of a typical candidate's applications reach each stage, in order
/// @param notes caveats about the figures, and what to do between stages
public record HiringProcess(IntRange weeks, List<ProcessStage> stages, List<FunnelStep> funnel, List<String> notes) {

    /// @param rounds the number of interviews in this stage
    /// @param minutes per interview
    /// @param passPercent the share of candidates at this stage who advance
    /// @param waitDays until the candidate hears about the next stage
    public record ProcessStage(
            String id,
            String name,
            String happens,
            Optional<IntRange> rounds,
            Optional<IntRange> minutes,
            Optional<IntRange> passPercent,
            Optional<IntRange> waitDays) {}

    /// @param stage the id of a stage
    public record FunnelStep(String stage, String name, int count) {}

    public HiringProcess {
        stages = List.copyOf(stages);
        funnel = List.copyOf(funnel);
        notes = List.copyOf(notes);
        if (stages.isEmpty()) {
            throw new IllegalArgumentException("a process without stages");
        }
    }
}
