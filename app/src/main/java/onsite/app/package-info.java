/// The entry point, and the manual dependency wiring. Only its own tests import this package.
///
/// [Program] lists the commands, [Server] starts the web app, [Pages] and [Api] list the routes, and [Features] lists
/// the exercise types.
@NullMarked
package onsite.app;

import org.jspecify.annotations.NullMarked;
