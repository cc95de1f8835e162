package onsite.app.group.people;

import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URL;

/// Fetches a provider's metadata (OpenID Connect Discovery §4), and tells the administrator what's wrong with the
/// issuer.
final class OidcDiscovery {
    private OidcDiscovery() {}

    static OIDCProviderMetadata fetch(Issuer issuer, int timeoutMillis) throws IOException, GeneralException {
        URL url = OIDCProviderMetadata.resolveURL(issuer);
        var request = new HTTPRequest(HTTPRequest.Method.GET, url);
        request.setConnectTimeout(timeoutMillis);
        request.setReadTimeout(timeoutMillis);
        HTTPResponse response = request.send();
        if (response.getStatusCode() == 407) {
            throw new IOException("the proxy wants a password");
        }
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw new GeneralException(
                    "%s returned status %d, so check %s".formatted(url, response.getStatusCode(), OidcProvider.ISSUER));
        }
        var metadata = response.getBodyAsJSONObject();
        if (metadata.get("issuer") instanceof String named && !named.equals(issuer.getValue())) {
            // Microsoft Entra's "common" and "organizations" send a template.
            throw new GeneralException(
                    named.contains("{tenantid}")
                            ? "this address serves many tenants, so set %s to %s with your tenant's ID"
                                    .formatted(OidcProvider.ISSUER, named)
                            : "the provider calls itself %s, and %s must match that exactly"
                                    .formatted(named, OidcProvider.ISSUER));
        }
        return OIDCProviderMetadata.parse(metadata);
    }
}
