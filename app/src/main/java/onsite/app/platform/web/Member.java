package onsite.app.platform.web;

import java.time.Instant;
import java.util.Optional;
import onsite.app.platform.store.PersonId;

/// A person with an account on a group's server.
///
/// @param id names them in pages. Unlike a person's number, it never comes again, even after a restore
/// @param name the display name; several members may share one
/// @param email for signing in; empty if they use single sign-on
public record Member(PersonId person, String id, String name, Role role, Optional<String> email, Instant joined) {}
