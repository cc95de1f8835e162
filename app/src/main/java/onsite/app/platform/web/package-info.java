/// The web infrastructure shared by pages and the API: the server, the page layout with navigation and keyboard
/// shortcuts (`layout.jte`), form parameters, errors, and request filtering.
///
/// In: [Routes] of the API and of the pages. Out: a server. [RequestGuard] rejects unknown host names (DNS rebinding)
/// and cross-site writes (CSRF). [LocalUserCheckHandler] rejects other accounts on this machine. In a group, routes
/// declare their [RouteAccess] instead, and a request has a [RequestIdentity]. Oversized bodies are rejected, too.
/// [JournalFilter] rejects a page that was opened for somebody else, or before everything was erased.
///
/// Each request has a platform thread, so a slow one blocks no other, unless it holds a lock or the database's write
/// lock. CPU-heavy work runs one task at a time ([onsite.app.platform.store.SerialTaskRunner]), or in the background.
///
/// [OutboundHttp] sends requests to other computers: for model downloads, the language model, and OpenID Connect.
/// [EnvironmentProxySelector] routes them as `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` say, including those that
/// libraries send.
///
/// To add a page:
///
/// - Write a `…Pages` class with the routes, and a `…View` record with what the template shows. Pass it the
///   `AppContext`. `RoadmapPages` is a short example.
/// - Write the template beside it, from the parts that `onsite.css` lists under "Components". The build fails if it
///   doesn't match the record, and `StylesheetsTest` if a class is never used.
/// - If a list grows with the user's data, cut it with [Paging], and put `html/pager.jte` below it.
/// - If people write more than a line into a form, include `form-draft.jte`, and add the page to `WritingPlace`.
/// - If a form starts or adds something, wrap its handler in [RepeatedForms#once].
/// - If its path has a parameter, give `Belongings` an example, so that `PermissionsTest` can try it.
/// - Add your class to `RouteTableFactory`, and the page to `BarriersTest`, which checks its accessibility in light and
///   dark, wide and narrow.
@NullMarked
package onsite.app.platform.web;

import org.jspecify.annotations.NullMarked;
