package onsite.systemdesign.interviewing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.debrief.Timeline;
import onsite.debrief.Tool;
import onsite.exercise.interview.Company;
import onsite.interviewer.Briefing;
import onsite.interviewer.Interviewer;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignTimeline;

/// Describes an interview to the model that holds it. Every request repeats this, so it's short. It never has the
/// reference design.
public record DesignBriefing(DesignSession now) {

    /// @param brief how to hold a design round
    /// @param left on the clock
    public Interviewer interviewer(String brief, Optional<Company> company, Duration left, List<Tool> tools) {
        DesignInterview interview = now.interview();
        List<String> facts =
                interview.facts(now.level()).stream().map(this::answer).toList();
        var briefing = new Briefing(brief, now.level(), company, interview.problem(), facts, notes());
        DesignTimeline timeline = now.timeline(0);
        List<Timeline.Entry> conversation = timeline.all().entries().stream()
                .filter(entry -> entry.kind() != Timeline.Kind.WORK)
                .toList();
        return new Interviewer(briefing, new Timeline(conversation), left, timeline.currentWork(), status(), tools);
    }

    private String answer(HiddenRequirement fact) {
        return now.scale().fill(fact.answer());
    }

    private String notes() {
        List<String> lines = new ArrayList<>();
        String numbers = now.sheet().grades().stream()
                .filter(grade -> now.interview().counts(grade.estimate()))
                .map(grade -> grade.estimate().label() + ": " + grade.estimate().words(grade.right()) + ".")
                .collect(Collectors.joining(" "));
        if (!numbers.isEmpty()) {
            lines.add(numbers);
        }
        lines.add("Deep dives, each with one good answer if it has one:");
        List<DeepDiveQuestion> dives = now.interview().deepDives(now.level());
        for (DeepDiveQuestion dive : dives) {
            lines.add("- %s: %s %s"
                    .formatted(dive.id(), dive.ask().strip(), dive.strong().strip())
                    .strip());
        }
        for (Invariant invariant : now.interview().notes().invariants()) {
            boolean isAsked = dives.stream().anyMatch(dive -> invariant.dive().equals(Optional.of(dive.id())));
            if (!isAsked) {
                lines.add(
                        "- " + invariant.ask().strip() + " " + invariant.note().strip());
            }
        }
        return now.scale().fill(String.join("\n", lines));
    }

    private String status() {
        if (!now.isSimulated()) {
            return "Nothing can simulate this design, so never say that it holds.";
        }
        if (!now.design().hasDrawn()) {
            return "They haven't drawn anything on the whiteboard, so you can't simulate yet.";
        }
        List<String> mistakes = new ArrayList<>();
        if (now.design().drawn((_, clause) -> mistakes.add(clause)).isEmpty()) {
            return "The drawing can't run"
                    + mistakes.stream().findFirst().map(it -> ": " + it).orElse("") + ".";
        }
        return now.design().hasChangedSinceRun() ? "The design hasn't been simulated as it is now." : "";
    }
}
