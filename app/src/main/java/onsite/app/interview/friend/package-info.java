/// A round that a friend conducts through a link; see `docs/mock-interviews.md`.
///
/// [InvitePages] makes the link, and [SharedRoundPages] serves both sides. [SharedRoundAccess] controls access,
/// [SharedRoundViewBuilder] decides what each side sees, and [SharedRoundActions] stores the same events as any round.
/// [SharedRoundSocket] relays both sides' edits. [RoomPresenceRegistry] knows who is connected, and [RoomEventRelay]
/// syncs that across several servers. [LocalNetworkSharing] exposes one round of a single-user server to a friend.
@NullMarked
package onsite.app.interview.friend;

import org.jspecify.annotations.NullMarked;
