/// Read-only pages for the sessions of exercises and modes that no longer exist.
///
/// In: the [onsite.coach.session.RetiredSession]s that a migration stored. Out: [RetiredPages], which a feature calls
/// from the URLs that those sessions had. Nothing here knows what kind of session it shows.
@NullMarked
package onsite.app.platform.retired;

import org.jspecify.annotations.NullMarked;
