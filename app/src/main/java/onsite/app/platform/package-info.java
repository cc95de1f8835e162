/// The parts that features share: the web server, the database, the terminal, submissions, the editor, and the
/// lifecycle of an exercise.
///
/// Every group may use these packages. They use no other group.
@NullMarked
package onsite.app.platform;

import org.jspecify.annotations.NullMarked;
