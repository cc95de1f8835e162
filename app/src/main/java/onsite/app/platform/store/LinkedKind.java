package onsite.app.platform.store;

import com.fasterxml.jackson.databind.JsonNode;
import onsite.exercise.KebabCaseEnum;

/// The features' kinds of entries that refer to each other, or repeat each other's text. Erasing and importing have to
/// follow those links, and see the entries only as JSON. Other kinds needn't be listed.
public enum LinkedKind implements KebabCaseEnum {
    DONE,
    CORRECTION,
    TUTOR,
    SESSION,
    APPLICATION,
    SIGNATURE,
    NEGOTIATION,
    DESIGN_INTERVIEW,
    PULL_REQUEST,
    RETIRED,
    ASSISTED,
    SHIFT,
    OFFER,
    DATA_POINT,
    WISHES,
    STORY,
    TARGET,
    OWN_EXERCISE,
    OWN_CARD,
    CARD_PICTURE,
    CARD_DECK,
    DAY,
    TRANSCRIPT,
    DEBRIEF,
    COACH,
    SESSION_SCORE,
    LINES,
    WIN,
    OWN_LIST,
    PASTED_QUESTION,
    PASTED_PROBLEM,
    PASTED_DESIGN,
    NOTE,
    COMMENT;

    /// See [JournalEntryKind#word].
    public String word() {
        return id();
    }

    public JournalEntryKind<JsonNode> json() {
        return JournalEntryKind.of(word(), JsonNode.class);
    }

    /// The id of the application that an entry of [#APPLICATION] changes.
    public static String application(String entry) {
        return entry.split("/", 2)[0];
    }
}
