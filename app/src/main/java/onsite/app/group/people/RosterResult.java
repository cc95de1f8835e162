package onsite.app.group.people;

import java.util.List;

/// The outcome of a pasted roster, or of asking for a new link.
///
/// @param links one line for each new link; shown only once
/// @param summary sentences about everyone else; may be empty
/// @param invited the invitations that people on the roster had already
public record RosterResult(List<String> links, String summary, List<AuthTokenListItem> invited) {
    static final RosterResult NONE = new RosterResult(List.of(), "", List.of());
}
