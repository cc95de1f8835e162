package onsite.app.platform.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Only asks which proxy it would use; nothing is sent.
class EnvironmentProxySelectorTest {
    private static EnvironmentProxySelector selector(Map<String, String> environment) {
        return new EnvironmentProxySelector(
                environment, ProxySelector.of(InetSocketAddress.createUnresolved("java", 1)));
    }

    private static String chosen(Map<String, String> environment, String url) {
        return selector(environment).select(URI.create(url)).getFirst().address() instanceof InetSocketAddress proxy
                ? proxy.getHostString() + ":" + proxy.getPort()
                : "direct";
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.test, '', secure:3128",
        "http://my_ollama:11434, '', plain:8080",
        "http://localhost:11434, '', direct",
        "https://app.LOCALHOST, '', direct",
        "http://127.8.0.1, '', direct",
        "http://[::1]:1, '', direct",
        "http://0.0.0.0:1, '', direct",
        "http://127.0.0.1.test, '', plain:8080",
        "https://a.test, *, direct",
        "https://b.a.test, 'c.test, A.test', direct",
        "https://a.test, .a.test, direct",
        "https://b.a.test, *.a.test, direct",
        "https://ba.test, 'a.test,', secure:3128",
        "https://a.test, a.test:443, direct",
        "https://a.test:8443, a.test:443, secure:3128",
        "http://my_ollama:11434, my_ollama, direct",
        "http://192.0.2.7, 192.0.2.0/24, direct",
        "http://192.0.2.7, '192.0.2.128/25,2.7,192.0.2.7/99', plain:8080",
        "http://[2001:db8::7], 2001:db8::/32, direct",
        "http://[2001:db8::7]:1, [2001:db8::7]:1, direct"
    })
    void theSchemeChoosesTheProxyUnlessTheHostIsExempt(String url, String noProxy, String expected) {
        var environment =
                Map.of("HTTPS_PROXY", "http://a:b@secure:3128/", "HTTP_PROXY", "plain:8080", "NO_PROXY", noProxy);

        assertThat(chosen(environment, url)).isEqualTo(expected);
    }

    @Test
    void lowerCaseComesFirstAndJavasSettingsLast() {
        var environment = Map.of("https_proxy", "lower:1", "HTTPS_PROXY", "upper:1", "HTTP_PROXY", "");

        assertThat(chosen(environment, "https://a.test")).isEqualTo("lower:1");
        assertThat(chosen(environment, "http://a.test")).isEqualTo("java:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://a:secret@proxy:1", "https://proxy", "http://a:secret%@proxy", "proxy:99999"})
    void anUnusableProxyIsNamedAndNotBypassed(String value) {
        var selector = selector(Map.of("HTTPS_PROXY", value));
        URI address = URI.create("https://a.test");

        assertThatThrownBy(() -> selector.select(address)).hasMessageNotContaining("secret");
        assertThat(selector.explain(address).orElseThrow()).startsWith("HTTPS_PROXY must look like");
    }
}
