/// One set of SQL for SQLite and PostgreSQL, group commit, and connections to PostgreSQL and Redis that fail fast while
/// the server is down.
@NullMarked
package onsite.systems.blocks.database;

import org.jspecify.annotations.NullMarked;
