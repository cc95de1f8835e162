package onsite.catalog.interview;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.exercise.interview.HiringProcess;
import onsite.exercise.interview.HiringProcess.FunnelStep;
import onsite.exercise.interview.HiringProcess.ProcessStage;
import onsite.exercise.interview.IntRange;
import onsite.exercise.interview.InterviewDayGuide;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// Reads the files in `interview/` that bind directly to their records.
final class InterviewFiles {
    private InterviewFiles() {}

    private record Frames(List<RoundOutline> frames) {}

    private record Stories(List<StoryExample> stories) {}

    static Optional<Map<RoundType, RoundOutline>> frames(String text, ErrorSink mistakes) {
        return new YamlBinder(mistakes)
                .range("minutes", 1, 240)
                .check(RoundOutline.class, InterviewFiles::requireStagesToFit)
                .check(Frames.class, (file, at) -> at.requireDistinct(file.frames(), "round"))
                .read(text, Frames.class)
                .map(file -> byRound(file.frames(), RoundOutline::round));
    }

    private static void requireStagesToFit(RoundOutline frame, YamlLocations lines) {
        IntRange sum = frame.minutesOfStages();
        if (sum.least() > frame.minutes().most() || sum.most() < frame.minutes().least()) {
            lines.of(frame, "minutes")
                    .mistake("the round has %s minutes, but its stages take %s: change one of them"
                            .formatted(frame.minutes(), sum));
        }
    }

    private static <T> Map<RoundType, T> byRound(List<T> all, Function<T, RoundType> round) {
        return all.stream().collect(Collectors.toMap(round, each -> each));
    }

    static Optional<HiringProcess> process(String text, ErrorSink mistakes) {
        return new YamlBinder(mistakes)
                .defaultValue("funnel", List.of())
                .defaultValue("benchmarks", List.of())
                .range("year", 2000, 2100)
                .range("weeks", 1, 104)
                .range("rounds", 1, 12)
                .range("minutes", 5, 480)
                .range("passPercent", 0, 100)
                .range("waitDays", 0, 365)
                .range("count", 0, 100_000)
                .check(HiringProcess.class, InterviewFiles::checkFunnel)
                .read(text, HiringProcess.class);
    }

    private static void checkFunnel(HiringProcess process, YamlLocations lines) {
        List<String> stages = process.stages().stream().map(ProcessStage::id).toList();
        int before = Integer.MAX_VALUE;
        for (FunnelStep step : process.funnel()) {
            lines.requireKnown(step, "stage", List.of(step.stage()), stages, "stage");
            if (step.count() > before) {
                lines.of(step, "count")
                        .mistake("the count can't grow from %s to %s: fewer people reach each step of a funnel"
                                .formatted(before, step.count()));
            }
            before = step.count();
        }
    }

    static Optional<InterviewDayGuide> day(String text, ErrorSink mistakes) {
        return new YamlBinder(mistakes)
                .defaultValue("donts", List.of())
                .range("in", 1, 60)
                .range("hold", 0, 60)
                .range("out", 1, 60)
                .range("holdEmpty", 0, 60)
                .range("rounds", 1, 60)
                .read(text, InterviewDayGuide.class);
    }

    static Optional<List<StoryExample>> stories(String text, ErrorSink mistakes) {
        return new YamlBinder(mistakes)
                .check(StoryExample.class, InterviewFiles::requirePassages)
                .check(Stories.class, (file, at) -> at.requireDistinct(file.stories(), "id"))
                .read(text, Stories.class)
                .map(Stories::stories);
    }

    private static void requirePassages(StoryExample story, YamlLocations lines) {
        for (StoryExample.Difference each : story.differences()) {
            if (!story.strong().contains(each.strong())) {
                lines.of(each, "strong").mistake("this passage isn't in the strong telling: copy it exactly");
            }
            if (!story.weak().contains(each.weak().orElse(""))) {
                lines.of(each, "weak").mistake("this passage isn't in the weak telling: copy it exactly");
            }
        }
    }
}
