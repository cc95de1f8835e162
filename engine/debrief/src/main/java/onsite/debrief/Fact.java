package onsite.debrief;

/// Something that Onsite found by running or timing the candidate's work. The components are part of the data format.
///
/// @param name such as `Hints`
/// @param value such as `1`; may be empty
/// @param text whole sentences, addressed to the candidate; may be empty
/// @param assumed whether it rests on something that the candidate didn't say, draw or confirm
public record Fact(String name, String value, String text, boolean assumed) {

    public Fact(String name, String value, String text) {
        this(name, value, text, false);
    }

    /// As an item of a Markdown list.
    public String line() {
        return "- " + name + (assumed ? " (assumed)" : "") + ": "
                + (value.isEmpty() || text.isEmpty() ? value + text : value + ". " + text).replace('\n', ' ');
    }
}
