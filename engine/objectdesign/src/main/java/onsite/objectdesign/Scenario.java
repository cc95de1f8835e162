package onsite.objectdesign;

import java.util.List;

/// A test scenario for the candidate's classes. Each step is a sentence with an action and its expected outcome, such
/// as `10:00 Car A parks`.
///
/// @param stage the stage that introduces it; later stages run it, too
/// @param setup the initial state, such as `R L` for a regular and a large spot
public record Scenario(String name, int stage, String setup, List<String> steps) {
    public Scenario {
        steps = List.copyOf(steps);
    }

    Scenario withSteps(List<String> others) {
        return new Scenario(name, stage, setup, others);
    }
}
