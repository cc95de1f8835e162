package onsite.app.people;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.Optional;
import onsite.app.store.Ticket;
import onsite.app.web.Group;
import onsite.app.web.Visitor;

/// The cookies of a group's server. Scripts can't read them, and under HTTPS no other host can set
/// them.
enum Cookies {
    SIGN_IN("onsite", Ticket.Kind.BROWSER.life()),
    /// Remembers a sign-in while the browser is at the group's provider.
    PROVIDER("onsite-provider", Duration.ofMinutes(15));

    private final String name;
    private final long seconds;

    Cookies(String name, Duration life) {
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
        return Visitor.of(context).group().filter(Group::usesHttps).isPresent();
    }
}
