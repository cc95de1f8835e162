package onsite.app.platform.web;

import io.javalin.http.Context;
import java.util.Optional;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;

/// The identity behind a request. Templates get it from [PageLayout#visitor].
///
/// @param group empty in single-user mode
/// @param member empty in single-user mode, and if nobody is signed in
public record RequestIdentity(Optional<GroupInfo> group, Optional<Member> member) {
    private static final String ATTRIBUTE = "onsite.visitor";
    private static final RequestIdentity AT_HOME = new RequestIdentity(Optional.empty(), Optional.empty());

    public static RequestIdentity of(Context context) {
        return context.attribute(ATTRIBUTE) instanceof RequestIdentity known ? known : AT_HOME;
    }

    /// An absolute URL on this server, for links that people share.
    public static String link(Context context, String path) {
        return of(context)
                        .group()
                        .flatMap(GroupInfo::address)
                        .map(Object::toString)
                        .orElseGet(() -> "http://" + context.host())
                + path;
    }

    public void attachTo(Context context) {
        context.attribute(ATTRIBUTE, this);
    }

    public boolean inGroup() {
        return group.isPresent();
    }

    /// Whether this is an anonymous request to a group's server.
    public boolean isAnonymous() {
        return inGroup() && member.isEmpty();
    }

    /// Whether this is a member of a group who doesn't teach.
    public boolean hasTeachers() {
        return member.isPresent() && !is(Role.TEACHER);
    }

    /// Whether this is a member with that role or a higher one.
    public boolean is(Role role) {
        return member.filter(it -> it.role().includes(role)).isPresent();
    }

    /// @throws RefusalException if nobody is signed in
    public Member signedIn() {
        return member.orElseThrow(() -> new RefusalException(
                RefusalReason.NOT_SIGNED_IN, "Signed out", "You're signed out. Sign in again to continue."));
    }
}
