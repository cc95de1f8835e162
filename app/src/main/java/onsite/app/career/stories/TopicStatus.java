package onsite.app.career.stories;

import onsite.exercise.text.HumanFormat;
import onsite.rubrics.Reading;

/// How well the candidate's stories serve a topic, best first.
public enum TopicStatus {
    /// A story got a yes, and its reader found the topic in it.
    GOOD,
    /// A story claims the topic, and has no vote yet.
    UNREAD,
    /// A story was read, and got no yes or doesn't show the topic.
    NOT_SHOWN,
    NO_STORY;

    /// @param reading of a story that claims the topic
    static TopicStatus of(Reading reading, String topic) {
        return switch (reading.status()) {
            case UNREAD, PROBING, UNCONFIRMED -> UNREAD;
            case STEERED -> NOT_SHOWN;
            case VOTED -> reading.assessments().getFirst().shows(topic) ? GOOD : NOT_SHOWN;
        };
    }

    /// Such as `2 unread`.
    String count(long topics) {
        return switch (this) {
            case GOOD -> topics + " good";
            case UNREAD -> topics + " unread";
            case NOT_SHOWN -> topics + " weak";
            case NO_STORY -> HumanFormat.count(topics, "gap");
        };
    }
}
