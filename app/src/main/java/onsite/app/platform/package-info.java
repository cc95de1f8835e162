/// The parts that features share: the web server, the database, submissions, rounds, the editor, and the lifecycle of
/// an exercise. ARCHITECTURE.md lists them, from the bottom up.
///
/// Every group may use these packages. They use no other group.
@NullMarked
package onsite.app.platform;

import org.jspecify.annotations.NullMarked;
