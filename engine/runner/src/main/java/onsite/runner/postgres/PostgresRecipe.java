package onsite.runner.postgres;

import java.util.List;

/// Describes what a database contains when it's handed out. All of its SQL is trusted, and runs as the superuser.
///
/// @param template runs once on this computer, and every database starts as a copy of its result
/// @param setup commands that run after each start; one that has no semicolon or line break may be a `VACUUM`
/// @param server whether a real server with the same contents listens on `127.0.0.1`, at the setting `port`. Only the
///     process can reach it, such as with `dblink`
public record PostgresRecipe(String template, List<String> setup, boolean server) {}
