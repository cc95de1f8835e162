/// The entry point, and the manual dependency wiring. Only its own tests import this package.
///
/// [RootCommand] lists the commands, [Server] starts the web app, [RouteTableFactory] lists the routes, and
/// [FeatureRegistry] lists the exercise types.
@NullMarked
package onsite.app;

import org.jspecify.annotations.NullMarked;
