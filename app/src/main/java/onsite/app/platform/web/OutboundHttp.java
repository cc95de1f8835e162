package onsite.app.platform.web;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// Opens HTTP connections, and reads their URLs.
///
/// Unlike `HttpClient`, `HttpURLConnection` notices a response that stalls halfway, and accepts host names such as
/// `my_ollama`, which Docker hands out.
public final class OutboundHttp {
    private OutboundHttp() {}

    /// An unsent request that follows no redirect, so its credentials go nowhere else.
    ///
    /// @param silenceMax how long to wait for the connection, and for each read
    /// @throws MalformedURLException unless it's an HTTP or HTTPS URL with a host
    public static HttpURLConnection open(URI address, Duration silenceMax) throws IOException {
        // A proxy would log credentials that are part of the URL.
        URI bare = URI.create(address.toString().replaceFirst("^(\\w+://)[^/?#]*@", "$1"));
        if (!isHttp(bare) || !(bare.toURL().openConnection() instanceof HttpURLConnection connection)) {
            throw new MalformedURLException("not an HTTP URL");
        }
        int millis = Math.clamp(silenceMax.toMillis(), 1, Integer.MAX_VALUE); // 0 would wait forever
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("User-Agent", "Onsite");
        return connection;
    }

    /// A sentence for a request that got no response. Empty unless a certificate or a proxy is to blame.
    public static Optional<String> explainFailure(URI address, IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException
                    || cause instanceof CertPathValidatorException
                    || cause instanceof CertificateException) {
                return Optional.of(
                        "Java doesn't trust the certificate of " + host(address)
                                + ". If your company inspects HTTPS, put its certificate into a trust store, and start Onsite with JAVA_TOOL_OPTIONS=-Djavax.net.ssl.trustStore=FILE.");
            }
        }
        return EnvironmentProxySelector.explainFailure(address);
    }

    public static boolean isHttp(URI address) {
        return String.valueOf(address.getScheme()).matches("(?i)https?")
                && authority(address).matches("(?:[\\w.-]+|\\[[^]]+])(?::\\d{1,5})?")
                && port(address) <= 65_535;
    }

    /// The host in lower case, even where [URI#getHost] has none because of an underscore.
    public static String host(URI address) {
        return authority(address).replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
    }

    /// The scheme's default if the URL has none.
    static int port(URI address) {
        String port = authority(address).substring(host(address).length());
        if (port.matches(":\\d{1,9}")) {
            return Integer.parseInt(port.substring(1));
        }
        return "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80;
    }

    /// Whether scheme, host and port are equal (RFC 6454 §5).
    public static boolean isSameOrigin(URI one, URI other) {
        return String.valueOf(one.getScheme()).equalsIgnoreCase(other.getScheme())
                && host(one).equals(host(other))
                && port(one) == port(other);
    }

    /// The URL's decoded `user:password`. The colon is there even without a password.
    public static Optional<String> credentials(URI address) {
        return Optional.ofNullable(address.getRawAuthority())
                .filter(authority -> authority.contains("@"))
                .map(authority -> authority.substring(0, authority.lastIndexOf('@')))
                .map(pair -> pair.contains(":") ? pair : pair + ":")
                .map(pair -> URLDecoder.decode(pair.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    /// Host and port, without credentials.
    private static String authority(URI address) {
        return Optional.ofNullable(address.getRawAuthority()).orElse("").replaceFirst(".*@", "");
    }
}
