package onsite.app.study.plan;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.study.plan.DailyTodoList.Step;

/// Gives each reason in a plan once: beside its step if no other step has it, and otherwise in one summary.
public final class PlanReasons {
    private final Map<Step, List<Reason>> byStep = new LinkedHashMap<>();
    private final Map<String, Integer> stepsByClaim = new HashMap<>();

    PlanReasons(List<Step> steps, RecommendationReasons reasons) {
        for (Step step : steps) {
            List<Reason> all = reasons.all(step);
            byStep.put(step, all);
            all.forEach(reason -> stepsByClaim.merge(reason.claim(), 1, Integer::sum));
        }
    }

    /// The reasons that only this step has; may be empty.
    public String of(Step step) {
        return byStep.getOrDefault(step, List.of()).stream()
                .filter(reason -> !isShared(reason))
                .map(Reason::sentence)
                .collect(Collectors.joining(" "));
    }

    /// The reasons that several steps have, each with its topics or exercises, in the plan's order.
    public Map<String, Set<String>> shared() {
        Map<String, Set<String>> shared = new LinkedHashMap<>();
        byStep.forEach((step, reasons) -> {
            for (Reason reason : reasons) {
                if (isShared(reason)) {
                    shared.computeIfAbsent(reason.heading(), _ -> new LinkedHashSet<>())
                            .add(reason.topic().isEmpty() ? step.title() : reason.topic());
                }
            }
        });
        return shared;
    }

    private boolean isShared(Reason reason) {
        return stepsByClaim.getOrDefault(reason.claim(), 0) > 1;
    }
}
