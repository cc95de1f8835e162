package onsite.app.platform.web;

import io.javalin.http.Context;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import org.jspecify.annotations.Nullable;

/// Checks every request before it reaches a route.
///
/// A page on the internet can make a browser on this machine send requests to us. With a domain
/// name that resolves to 127.0.0.1 (DNS rebinding) it could even read the responses, so we serve
/// only loopback names, or a group's own. Without that trick it can't read anything, but it could
/// still change data or keep us busy. So other sites may only link to our pages. All other requests
/// must come from our own pages or from a program, which sends neither `Origin` nor
/// `Sec-Fetch-Site`.
public final class RequestGuard {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    /// Load balancers and Prometheus reach each server of a group by its own address.
    private static final Set<String> FOR_MONITORS = Set.of("/health", "/metrics");

    private static final String NONCE = "onsite.nonce";
    private static final int NONCE_BYTES = 16;

    private final SecureRandom random;
    private final Optional<URI> address;

    public RequestGuard(SecureRandom random) {
        this(random, Optional.empty());
    }

    /// @param address a group server's public URL, whose host is then the only one allowed
    public RequestGuard(SecureRandom random, Optional<URI> address) {
        this.random = random;
        this.address = address;
    }

    /// The CSP nonce for this response's inline scripts and styles.
    public static String nonce(Context context) {
        return Objects.requireNonNull(context.<String>attribute(NONCE), "the guard runs before every route");
    }

    void check(Context context) {
        // Set the security headers first, so that an error page has them too.
        protect(context);
        if (address.isEmpty() || !FOR_MONITORS.contains(context.path())) {
            checkHost(context.header("Host"));
        }
        if (READING.contains(context.req().getMethod().toUpperCase(Locale.ROOT))) {
            checkReader(context);
        } else {
            checkOrigin(context.header("Sec-Fetch-Site"), context.header("Origin"), context.header("Host"));
        }
    }

    /// WebSockets aren't subject to the same-origin policy, so an upgrade gets the same origin check as a write.
    void checkUpgrade(Context context) {
        checkHost(context.header("Host"));
        checkOrigin(context.header("Sec-Fetch-Site"), context.header("Origin"), context.header("Host"));
    }

    private void protect(Context context) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        String nonce = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        context.attribute(NONCE, nonce);
        context.header(
                "Content-Security-Policy",
                "default-src 'none'; script-src 'self' 'nonce-"
                        + nonce
                        + "'; style-src 'self' 'nonce-"
                        + nonce
                        + "'; img-src 'self' data:; font-src 'self'; connect-src 'self';"
                        + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'");
        context.header("X-Content-Type-Options", "nosniff");
        // Without HTTPS, a form only proves where it's from by its Origin, which no-referrer hides.
        boolean loopback = LOOPBACK.contains(name(String.valueOf(context.header("Host"))));
        context.header("Referrer-Policy", loopback ? "no-referrer" : "same-origin");
        // On plain HTTP, browsers ignore this policy and log an error.
        if (address.isEmpty() || loopback || "https".equals(address.get().getScheme())) {
            context.header("Cross-Origin-Opener-Policy", "same-origin");
        }
        context.header("Cross-Origin-Resource-Policy", "same-origin");
        context.header("Permissions-Policy", "camera=(), geolocation=(), microphone=()");
    }

    /// Lets one page record the candidate's voice and play it back. The page still can't send
    /// anything to another site.
    public static void allowRecording(Context context) {
        context.header("Permissions-Policy", "camera=(), geolocation=(), microphone=(self)");
        context.header(
                "Content-Security-Policy", context.res().getHeader("Content-Security-Policy") + "; media-src blob:");
    }

    private void checkHost(@Nullable String host) {
        Set<String> known = address.map(it -> Set.of(it.getHost())).orElse(LOOPBACK);
        if (host == null || !known.contains(name(host))) {
            throw new RefusalException(
                    RefusalReason.WRONG_HOST,
                    "Unknown host",
                    "This server only accepts requests for "
                            + address.map(URI::getHost).orElse("localhost")
                            + ", not for '"
                            + Objects.requireNonNullElse(host, "")
                            + "'.");
        }
    }

    /// Other sites may open a page here with a link, but can't load it as an image, a frame or a
    /// script.
    private static void checkReader(Context context) {
        String site = context.header("Sec-Fetch-Site");
        boolean page = "navigate".equals(context.header("Sec-Fetch-Mode"))
                && "document".equals(context.header("Sec-Fetch-Dest"));
        if (site != null && !OWN_SITE.contains(site) && !page) {
            throw Refusals.forbidden(
                    "Request from another site",
                    "Other sites can link to Onsite's pages, but can't load anything from them.");
        }
    }

    private void checkOrigin(@Nullable String fetchSite, @Nullable String origin, @Nullable String host) {
        boolean foreign =
                fetchSite != null ? !OWN_SITE.contains(fetchSite) : origin != null && !sameAuthority(origin, host);
        if (foreign) {
            throw Refusals.forbidden(
                    "Request from another site",
                    "Onsite accepts changes from its own pages and from programs, but not from "
                            + Objects.requireNonNullElse(origin, "another site")
                            + ".");
        }
    }

    private boolean sameAuthority(String origin, @Nullable String host) {
        if (address.isPresent()) {
            return origin.equals(address.get().toString());
        }
        try {
            return Objects.equals(new URI(origin).getAuthority(), host);
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /// A host header without its port.
    private static String name(String host) {
        int colon = host.lastIndexOf(':');
        boolean port = colon > host.lastIndexOf(']');
        return (port ? host.substring(0, colon) : host).toLowerCase(Locale.ROOT);
    }
}
