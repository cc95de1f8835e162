package onsite.debrief;

import onsite.exercise.KebabCaseEnum;

/// A line of the conversation below a debrief. The components are part of the data format.
///
/// @param text Markdown from the coach, and otherwise plain text
public record CoachLine(Speaker speaker, String text) {

    public enum Speaker implements KebabCaseEnum {
        CANDIDATE,
        COACH,
        /// What Onsite ran for the coach, and the result.
        TOOL
    }
}
