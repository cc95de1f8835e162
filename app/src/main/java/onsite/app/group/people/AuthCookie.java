package onsite.app.group.people;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.Optional;
import onsite.app.platform.web.GroupInfo;
import onsite.app.platform.web.RequestIdentity;

/// The auth cookies of a group's server: `HttpOnly`, and with the `__Host-` prefix under HTTPS.
enum AuthCookie {
    SIGN_IN("onsite", AuthToken.Kind.BROWSER.life()),
    /// Holds the state of an OpenID Connect sign-in while the browser is at the provider.
    PROVIDER("onsite-provider", Duration.ofMinutes(15));

    private final String name;
    private final long seconds;

    AuthCookie(String name, Duration life) {
        this.name = name;
        this.seconds = life.toSeconds();
    }

    Optional<String> read(Context context) {
        return Optional.ofNullable(context.cookie(name(context)));
    }

    void set(Context context, String value) {
        send(context, value, seconds);
    }

    void clear(Context context) {
        send(context, "", 0);
    }

    private void send(Context context, String value, long life) {
        context.res()
                .addHeader(
                        "Set-Cookie",
                        "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Lax%s"
                                .formatted(name(context), value, life, isSecure(context) ? "; Secure" : ""));
    }

    private String name(Context context) {
        return isSecure(context) ? "__Host-" + name : name;
    }

    private static boolean isSecure(Context context) {
        return RequestIdentity.of(context).group().filter(GroupInfo::usesHttps).isPresent();
    }
}
