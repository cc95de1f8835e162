package onsite.app.platform.web;

import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses proxies from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, which Java ignores. As in curl, a lowercase name
/// takes precedence. For a scheme without a variable, Java's own settings apply. Thread-safe.
public final class EnvironmentProxySelector extends ProxySelector {
    private final Map<String, String> environment;
    private final ProxySelector fallback;

    EnvironmentProxySelector(Map<String, String> environment, ProxySelector fallback) {
        this.environment = Map.copyOf(environment);
        this.fallback = fallback;
    }

    /// Applies to the whole process, if the environment names a proxy. Call it before the first request.
    public static void install(Map<String, String> environment) {
        if (Stream.of("https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY").noneMatch(environment::containsKey)) {
            return;
        }
        var selector = new EnvironmentProxySelector(environment, ProxySelector.getDefault());
        ProxySelector.setDefault(selector);
        Authenticator.setDefault(selector.new ProxyAuthenticator());
        // By default, Java won't send a proxy's password to open a tunnel for HTTPS.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    /// A sentence for a request that got no response. Empty if it didn't involve a proxy from the environment.
    public static Optional<String> explainFailure(URI address) {
        return ProxySelector.getDefault() instanceof EnvironmentProxySelector installed
                ? installed.explain(address)
                : Optional.empty();
    }

    Optional<String> explain(URI address) {
        if (isExempt(address)) {
            return Optional.empty();
        }
        return variable(address)
                .map(name -> proxy(name)
                        .map(proxy -> "Onsite can't reach %s through the proxy %s:%d, so check %s and NO_PROXY."
                                .formatted(
                                        OutboundHttp.host(address),
                                        OutboundHttp.host(proxy),
                                        OutboundHttp.port(proxy),
                                        name))
                        .orElse(name + " must look like http://host:port or http://user:password@host:port."));
    }

    /// @throws IllegalArgumentException if the variable is invalid, so that the request fails rather than go around it
    @Override
    public List<Proxy> select(URI address) {
        if (isExempt(address)) {
            return List.of(Proxy.NO_PROXY);
        }
        Optional<String> name = variable(address);
        if (name.isEmpty()) {
            return fallback.select(address);
        }
        URI proxy = proxy(name.get()).orElseThrow(() -> new IllegalArgumentException(name.get() + " is invalid"));
        return List.of(new Proxy(
                Proxy.Type.HTTP,
                InetSocketAddress.createUnresolved(OutboundHttp.host(proxy), OutboundHttp.port(proxy))));
    }

    @Override
    public void connectFailed(URI address, SocketAddress proxy, IOException failure) {
        // There's no other proxy to try.
    }

    private boolean isExempt(URI address) {
        return new NoProxyList(environment.getOrDefault(variable("no_proxy").orElse("NO_PROXY"), "")).contains(address);
    }

    private Optional<String> variable(URI address) {
        return OutboundHttp.isHttp(address)
                ? variable(address.getScheme().toLowerCase(Locale.ROOT) + "_proxy")
                : Optional.empty();
    }

    /// The spelling of this name that is set.
    private Optional<String> variable(String lowerCase) {
        return Stream.of(lowerCase, lowerCase.toUpperCase(Locale.ROOT))
                .filter(name -> !environment.getOrDefault(name, "").isBlank())
                .findFirst();
    }

    /// Empty unless the variable names a plain HTTP proxy.
    private Optional<URI> proxy(String name) {
        String value = environment.getOrDefault(name, "").strip();
        try {
            return Optional.of(new URI(value.contains("://") ? value : "http://" + value))
                    .filter(proxy -> OutboundHttp.isHttp(proxy) && "http".equalsIgnoreCase(proxy.getScheme()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /// Gives a proxy's password to that proxy alone.
    private final class ProxyAuthenticator extends Authenticator {
        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            if (getRequestorType() != RequestorType.PROXY) {
                return null;
            }
            return variable(getRequestingURL().getProtocol() + "_proxy")
                    .flatMap(EnvironmentProxySelector.this::proxy)
                    .filter(proxy -> OutboundHttp.host(proxy).equalsIgnoreCase(getRequestingHost())
                            && OutboundHttp.port(proxy) == getRequestingPort())
                    .flatMap(OutboundHttp::credentials)
                    .map(pair -> pair.split(":", 2))
                    .map(pair -> new PasswordAuthentication(pair[0], pair[1].toCharArray()))
                    .orElse(null);
        }
    }
}
