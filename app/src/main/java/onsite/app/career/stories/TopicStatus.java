package onsite.app.career.stories;

import onsite.app.platform.answers.FeedbackLink;
import onsite.exercise.text.HumanFormat;

/// How well the candidate's stories serve a topic, best first.
public enum TopicStatus {
    /// A story got a yes, and its reader found the topic in it.
    GOOD,
    /// A story claims the topic, and has no vote yet.
    UNREAD,
    /// A story was read, and got no yes or doesn't show the topic.
    NOT_SHOWN,
    NO_STORY;

    /// @param feedback on a story that claims the topic
    static TopicStatus of(FeedbackLink feedback, String topic) {
        if (feedback.vote().isEmpty()) {
            return UNREAD;
        }
        boolean shows = feedback.debrief().orElseThrow().confirmed().containsKey(topic);
        return feedback.vote().get().isForHiring() && shows ? GOOD : NOT_SHOWN;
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
