/// Requests to other computers: model downloads, the language model, and OpenID Connect.
///
/// [EnvironmentProxySelector] routes them as `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` say, including those that
/// libraries send. [OutboundHttp] opens Onsite's own.
@NullMarked
package onsite.app.platform.outbound;

import org.jspecify.annotations.NullMarked;
