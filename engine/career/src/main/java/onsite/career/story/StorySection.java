package onsite.career.story;

import onsite.exercise.KebabCaseEnum;

/// The sections of a story in the STAR format, in order.
public enum StorySection implements KebabCaseEnum {
    SITUATION("Situation", "Where were you, and what was going on?"),
    TASK("Task", "What were you responsible for?"),
    ACTION("Action", "What did you do, step by step?"),
    RESULT("Result", "How did it turn out?");

    private final String label;
    private final String asks;

    StorySection(String label, String asks) {
        this.label = label;
        this.asks = asks;
    }

    public String label() {
        return label;
    }

    /// The question that this part answers.
    public String asks() {
        return asks;
    }
}
