/// Runs the PostgreSQL that comes with Onsite, in the sandbox.
///
/// In: a [PostgresRecipe]. Out: a [PostgresProcess] with a throwaway database, from the [PostgresPool]. It runs in
/// single-user mode, which reads one pipe and writes another, so it needs no socket. Nothing is unpacked or started
/// before the first request.
@NullMarked
package onsite.runner.postgres;

import org.jspecify.annotations.NullMarked;
