package onsite.app.store;

import java.time.Instant;
import java.util.Optional;

/// Somebody with an account on a group's server.
///
/// @param name as others see it; two members may have the same
/// @param email with which they sign in; empty if they use the group's provider
public record Member(Person person, String name, Role role, Optional<String> email, Instant joined) {}
