/// Works out what a drawing and the words about it mean: which route each request takes, and which settings are still
/// open.
/// Start at [UnderstoodDesign].
///
/// [MeantDesign] applies the [StatedRoutes] and each [Decision]. Where nobody has stated a route, the
/// [DrawingConventions]
/// propose one. [OpenQuestions] finds the defaults that a result would depend on, [DataFlow] checks that data arrives,
/// and
/// [RouteWording] says the routes back.
@NullMarked
package onsite.systemdesign.routes;

import org.jspecify.annotations.NullMarked;
