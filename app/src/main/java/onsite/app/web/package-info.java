/// What pages and the API share: the server, the frame of every page with navigation and keyboard
/// shortcuts (`layout.jte`), forms, Markdown, errors, and which requests are accepted.
///
/// In: [Routes] of the API and of the pages. Out: a server. [Guard] refuses requests under a
/// foreign host name (DNS rebinding) and changes requested by a foreign page (cross-site request
/// forgery). [OwnerOnly] refuses other accounts on this machine. In a group, routes declare their
/// [Access] instead, and a request has a [Visitor]. Bodies that are too large are refused, too.
///
/// Each request has a platform thread, so a slow one holds up nobody else, unless it holds a lock
/// or the database's writer. Work that takes a core for seconds waits for its turn
/// ([onsite.app.store.Turns]), or runs in the background.
///
/// To add a page:
///
/// - Write a `…Pages` class with the routes, and a `…View` record with what the template shows.
///   Pass it the `House`. `RoadmapPages` is a short example.
/// - Write the template beside it, from the parts that `onsite.css` lists under "Components". The
///   build fails if it doesn't match the record, and `StylesheetsTest` if a class is never used.
/// - If its address has a parameter, give `Belongings` an example, so that `PermissionsTest` can
///   try it.
/// - Add your class to `Pages.java`, and the page to `BarriersTest`, which checks its accessibility
///   in light and dark, wide and narrow.
@NullMarked
package onsite.app.web;

import org.jspecify.annotations.NullMarked;
