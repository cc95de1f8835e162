package onsite.app.group.people;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.EnvironmentProxySelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Single sign-on client: OpenID Connect's authorization code flow, with PKCE. Thread-safe.
public final class OidcProvider {
    private static final Logger log = LoggerFactory.getLogger(OidcProvider.class);
    static final String ISSUER = "ONSITE_OIDC_ISSUER";
    private static final String CLIENT = "ONSITE_OIDC_CLIENT";
    private static final String SECRET = "ONSITE_OIDC_SECRET";
    private static final String NAME = "ONSITE_OIDC_NAME";
    private static final int PATIENCE_MILLIS = 10_000;
    private static final int REASON_MAX = 1_000; // characters

    private final Issuer issuer;
    private final ClientID client;
    private final Secret secret;
    private final String name;
    private volatile @Nullable Discovered discovered;

    private record Discovered(OIDCProviderMetadata metadata, IDTokenValidator validator) {}

    /// Issuer and subject identify a user. An email wouldn't, because addresses get reassigned.
    record Identity(String issuer, String subject, String name) {}

    /// Binds the provider's callback to the browser that started the sign-in. It's stored in a cookie, so any
    /// server can handle the callback.
    record Attempt(State state, Nonce nonce, CodeVerifier verifier, String invitation, String next) {
        Attempt(String invitation, String next) {
            this(new State(), new Nonce(), new CodeVerifier(), invitation, next);
        }

        String cookie() {
            String text = String.join(" ", state.getValue(), nonce.getValue(), verifier.getValue(), invitation, next);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }

        static Optional<Attempt> of(String cookie) {
            try {
                String[] parts =
                        new String(Base64.getUrlDecoder().decode(cookie), StandardCharsets.UTF_8).split(" ", -1);
                return Optional.of(parts)
                        .filter(it -> it.length == 5)
                        .map(it ->
                                new Attempt(new State(it[0]), new Nonce(it[1]), new CodeVerifier(it[2]), it[3], it[4]));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }
    }

    private OidcProvider(String issuer, String client, String secret, String name) {
        this.issuer = new Issuer(issuer);
        this.client = new ClientID(client);
        this.secret = new Secret(secret);
        this.name = name;
    }

    /// Defers discovery, so that the server starts even if the provider is down.
    ///
    /// @throws BadInputException if only some of the variables are set
    public static Optional<OidcProvider> of(Map<String, String> environment) {
        List<String> needed = List.of(ISSUER, CLIENT, SECRET);
        List<String> values = needed.stream()
                .map(each -> environment.getOrDefault(each, "").strip())
                .toList();
        if (values.stream().allMatch(String::isEmpty)) {
            return Optional.empty();
        }
        if (values.contains("")) {
            throw new BadInputException("OpenID Connect also needs " + needed.get(values.indexOf("")) + ".");
        }
        String issuer = values.getFirst();
        if (!issuer.matches(
                "(https://[\\w.-]+|http://(localhost|127\\.0\\.0\\.1))(:\\d{1,5})?(/([\\w./~-]|%\\p{XDigit}{2})*)?")) {
            throw new BadInputException(ISSUER + " must be an https:// URL, not '" + issuer + "'.");
        }
        String name = environment.getOrDefault(NAME, "").strip();
        return Optional.of(
                new OidcProvider(issuer, values.get(1), values.get(2), name.isEmpty() ? "single sign-on" : name));
    }

    /// The provider's name on the "Continue with" button.
    String name() {
        return name;
    }

    /// The authorization URL to redirect the browser to.
    URI address(Attempt attempt, URI callback) {
        try {
            return new AuthenticationRequest.Builder(
                            ResponseType.CODE, new Scope("openid", "profile"), client, callback)
                    .endpointURI(discovered().metadata().getAuthorizationEndpointURI())
                    .state(attempt.state())
                    .nonce(attempt.nonce())
                    .codeChallenge(attempt.verifier(), CodeChallengeMethod.S256)
                    .build()
                    .toURI();
        } catch (IOException | GeneralException e) {
            throw failed(e);
        }
    }

    /// Redeems a code, and checks the ID token's signature, issuer, audience, time and nonce.
    Identity identify(Attempt attempt, String code, URI callback) {
        try {
            HTTPResponse response = redeem(attempt, code, callback);
            if (!response.indicatesSuccess()) {
                throw new GeneralException("it refused the code: " + describe(response));
            }
            if (!(OIDCTokenResponseParser.parse(response) instanceof OIDCTokenResponse tokens)
                    || tokens.getOIDCTokens().getIDToken() == null) {
                throw new GeneralException("it sent no ID token");
            }
            IDTokenClaimsSet claims =
                    discovered().validator().validate(tokens.getOIDCTokens().getIDToken(), attempt.nonce());
            return new Identity(issuer.getValue(), claims.getSubject().getValue(), name(claims));
        } catch (IOException | GeneralException | BadJOSEException | JOSEException e) {
            throw failed(e);
        }
    }

    private HTTPResponse redeem(Attempt attempt, String code, URI callback) throws IOException, GeneralException {
        OIDCProviderMetadata metadata = discovered().metadata();
        List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
        HTTPRequest request = new TokenRequest.Builder(
                        metadata.getTokenEndpointURI(),
                        methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                                ? new ClientSecretBasic(client, secret)
                                : new ClientSecretPost(client, secret),
                        new AuthorizationCodeGrant(new AuthorizationCode(code), callback, attempt.verifier()))
                .build()
                .toHTTPRequest();
        request.setConnectTimeout(PATIENCE_MILLIS);
        request.setReadTimeout(PATIENCE_MILLIS);
        request.setFollowRedirects(false);
        return request.send();
    }

    /// Reads the body itself: the library drops a description with line breaks or quotes, as Microsoft Entra sends.
    private static String describe(HTTPResponse refusal) {
        try {
            var error = refusal.getBodyAsJSONObject();
            return error.get("error") + " " + Objects.toString(error.get("error_description"), "");
        } catch (ParseException e) {
            return "status " + refusal.getStatusCode();
        }
    }

    private static String name(IDTokenClaimsSet claims) {
        return Stream.of("name", "preferred_username")
                .map(claims::getStringClaim)
                .filter(Objects::nonNull)
                .map(text -> AccountFormParser.line(text, AccountFormParser.NAME_MAX))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("New member");
    }

    private Discovered discovered() throws IOException, GeneralException {
        Discovered known = discovered;
        if (known == null) {
            var metadata = OidcDiscovery.fetch(issuer, PATIENCE_MILLIS);
            var keys = JWKSourceBuilder.<SecurityContext>create(
                            metadata.getJWKSetURI().toURL(),
                            new DefaultResourceRetriever(PATIENCE_MILLIS, PATIENCE_MILLIS))
                    .build();
            // Accept only public-key signatures: neither "none" nor a shared secret.
            var selector = new JWSVerificationKeySelector<>(Set.copyOf(JWSAlgorithm.Family.SIGNATURE), keys);
            known = new Discovered(metadata, new IDTokenValidator(issuer, client, selector, null));
            discovered = known;
        }
        return known;
    }

    /// For a callback without a code.
    RefusalException refused(String error, String description) {
        logFailure("it sent no code: " + error + " " + description);
        return Refusals.forbidden(
                "You aren't signed in",
                "Signing in with %s was canceled or refused. If you didn't cancel it, tell your administrator: the server's log has the reason."
                        .formatted(name));
    }

    /// Keeps it to one line, because the reason comes from the provider or the browser.
    private void logFailure(String reason) {
        log.warn("signing in through {} failed: {}", issuer, AccountFormParser.line(reason, REASON_MAX));
    }

    private RefusalException failed(Exception e) {
        Optional<String> proxy = e instanceof IOException
                ? EnvironmentProxySelector.explainFailure(URI.create(issuer.getValue()))
                : Optional.empty();
        logFailure(proxy.map(sentence -> sentence + " ").orElse("")
                + (e instanceof GeneralException ? e.getMessage() : e));
        return new RefusalException(
                RefusalReason.OTHER_SERVER_FAILED,
                "Signing in didn't work",
                "Onsite couldn't confirm who you are with %s. Try again, or tell your administrator: the server's log has the reason."
                        .formatted(name));
    }
}
