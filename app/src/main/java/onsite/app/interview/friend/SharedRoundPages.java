package onsite.app.interview.friend;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.security.RouteRole;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import onsite.app.interview.friend.RoundWithFriend.Phase;
import onsite.app.interview.mock.MockContext;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.web.AssetPages;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.ProblemDetail;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.RouteTable;
import onsite.app.platform.web.Routes;

/// Routes for a round with a friend. The host, who sent the link, is at `/together/ID`, and the friend at `/r/ID`,
/// without an account. Either can be the interviewer, so both paths have the same routes.
public final class SharedRoundPages implements Routes {
    private static final String HOST = RoundWithFriend.HOST + "{id}";
    private static final String GUEST = RoundWithFriend.GUEST + "{id}";

    /// Long enough to grade the round and go through the debrief.
    private static final Duration OPEN_AFTERWARD = Duration.ofHours(1);

    private static final DateTimeFormatter UNTIL = DateTimeFormatter.ofPattern("MMMM d, HH:mm z", Locale.US);

    private final AppContext app;
    private final SharedRoundAccess rounds;
    private final InterviewerBriefBuilder briefs;
    private final SharedRoundViewBuilder views;
    private final LocalNetworkSharing network;

    public SharedRoundPages(MockContext mocks, RoomPresenceRegistry presence, LocalNetworkSharing network) {
        this.app = mocks.app();
        this.rounds = new SharedRoundAccess(mocks, presence);
        this.briefs = new InterviewerBriefBuilder(app);
        this.views = new SharedRoundViewBuilder(rounds, briefs);
        this.network = network;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        new InvitePages(rounds).addTo(routes);
        routes.get(HOST, context -> show(context, rounds.ofHost(context)));
        routes.post(HOST + "/withdraw", this::withdraw);
        routes.post(HOST + "/network", this::switchNetwork, RouteAccess.OWN_COMPUTER);
        addSeat(routes, HOST, rounds::ofHost);
        addGuest(routes, _ -> true);
    }

    /// @param served whether these routes may serve a round id
    private void addGuest(RoutesConfig routes, Predicate<String> served) {
        Function<Context, Context> checked = context -> {
            if (!served.test(context.pathParam("id"))) {
                throw SharedRoundAccess.unknown();
            }
            return context;
        };
        routes.get(GUEST, explained(context -> visit(checked.apply(context))), RouteAccess.ANYONE);
        routes.post(GUEST, explained(context -> sit(checked.apply(context))), RouteAccess.ANYONE);
        addSeat(routes, GUEST, checked.andThen(rounds::ofGuest), RouteAccess.ANYONE);
    }

    private void addSeat(
            RoutesConfig routes, String path, Function<Context, RoundWithFriend> seat, RouteRole... access) {
        new SharedRoundActions(rounds, briefs, seat).addTo(routes, path, access);
        new SharedDiagramRoutes(app.templates(), seat).addTo(routes, path, access);
        SharedRoundSocket.addTo(routes, path + "/live", rounds, seat, access);
    }

    /// Renders errors on a guest page, because the usual error page is full of links that a friend can't open.
    private Handler explained(Handler handler) {
        return context -> {
            try {
                handler.handle(context);
            } catch (RefusalException e) {
                refuse(context.status(ProblemDetail.of(e).status()), ProblemDetail.of(e));
            }
        };
    }

    private void refuse(Context context, ProblemDetail problem) {
        page(context, "refused", problem.title(), problem);
    }

    private void page(Context context, String template, String title, Object view) {
        app.templates().show(context, "interview/friend/shared-" + template, title, Section.MOCK, view);
    }

    /// Has no side effects, because chat apps fetch links to preview them.
    private void visit(Context context) {
        RoundInviteLink link = rounds.open(context);
        if (link.isTaken()) {
            show(context, rounds.ofGuest(context));
            return;
        }
        RoundWithFriend shared = rounds.read(link, false);
        var view = new SharedRoundView.Welcome(
                shared.address(),
                link.hostName(),
                shared.interviews(),
                SharedRoundViewBuilder.subject(shared),
                SessionId.next(app.random()).text(),
                InvitePages.memberName(context));
        page(context, "welcome", "Mock interview with " + link.hostName(), view);
    }

    private void sit(Context context) {
        RoundInviteLink link = rounds.open(context);
        String address = RoundWithFriend.GUEST + link.id();
        if (!link.seats(SharedRoundAccess.secret(context))) {
            String secret = SessionId.of(FormParams.field(context, "secret"))
                    .orElseGet(() -> SessionId.next(app.random()))
                    .text();
            rounds.links().seat(link.id(), InvitePages.name(context), secret);
            if (!rounds.open(context).seats(secret)) {
                throw SharedRoundAccess.taken(link);
            }
            context.res()
                    .addHeader(
                            "Set-Cookie",
                            "%s=%s; Path=%s; Max-Age=%d; HttpOnly; SameSite=Lax%s"
                                    .formatted(
                                            SharedRoundAccess.COOKIE,
                                            secret,
                                            address,
                                            Duration.between(app.now(), link.keptUntil())
                                                    .toSeconds(),
                                            RequestIdentity.link(context, "").startsWith("https:") ? "; Secure" : ""));
            rounds.presence().changed(link.id());
        }
        context.redirect(address, HttpStatus.SEE_OTHER);
    }

    private void show(Context context, RoundWithFriend shared) {
        SharedRoundView.Access access = access(context, shared);
        switch (shared.phase(app.now())) {
            case INVITED, CALLED_OFF -> {
                if (!shared.host()) {
                    throw SharedRoundAccess.expired(shared.link());
                }
                var view = new SharedRoundView.Invitation(
                        views.seat(shared), SharedRoundViewBuilder.subject(shared), access);
                page(context, "invitation", "Interview with a friend", view);
            }
            case READY, RUNNING -> {
                SharedRoundView view = views.room(shared, access);
                page(context, "room", view.seat().title(), view);
            }
            case OVER -> page(context, "debrief", "Debrief", views.debrief(shared, access));
        }
    }

    private SharedRoundView.Access access(Context context, RoundWithFriend shared) {
        RoundInviteLink link = shared.link();
        Instant until = link.isTaken() ? link.keptUntil() : link.invitesUntil();
        boolean works = shared.host() && !link.withdrawn() && app.now().isBefore(until);
        boolean home = works && !RequestIdentity.of(context).inGroup();
        Optional<String> door = home ? network.address(link.id()) : Optional.empty();
        String path = RoundWithFriend.GUEST + link.id();
        return new SharedRoundView.Access(
                works ? door.map(it -> it + path).orElse(RequestIdentity.link(context, path)) : "",
                UNTIL.format(until.atZone(app.zone())),
                link.withdrawn(),
                home,
                home ? network.choices() : List.of(),
                door.isPresent());
    }

    private void withdraw(Context context) {
        RoundWithFriend shared = rounds.ofHost(context);
        rounds.links().withdraw(shared.id());
        new SharedRoundActions(rounds, briefs, rounds::ofHost).end(shared);
        rounds.presence().changed(shared.id());
        network.close(shared.id());
        context.redirect(shared.address(), HttpStatus.SEE_OTHER);
    }

    /// Exposes the round on the local network at the `address` field, or closes it if that's empty.
    private void switchNetwork(Context context) {
        RoundWithFriend shared = rounds.ofHost(context);
        String address = FormParams.field(context, "address");
        if (address.isEmpty()) {
            network.close(shared.id());
        } else {
            var _ = rounds.open(context);
            Instant opened = app.now();
            Routes friend =
                    routes -> addGuest(routes, id -> id.equals(shared.id().text()) && !isDue(shared, opened));
            network.open(
                    shared.id(),
                    address,
                    context.port() + 1,
                    new RouteTable(List.of(friend, new AssetPages(app.templates()::assets)), this::refuse),
                    () -> isDue(shared, opened));
        }
        context.redirect(shared.address(), HttpStatus.SEE_OTHER);
    }

    private boolean isDue(RoundWithFriend before, Instant opened) {
        RoundWithFriend shared = rounds.again(before);
        Instant now = app.now();
        Instant end = shared.round().endedAt().orElse(shared.link().worksUntil());
        return shared.link().withdrawn()
                || shared.phase(now) == Phase.CALLED_OFF
                || now.isAfter((end.isAfter(opened) ? end : opened).plus(OPEN_AFTERWARD));
    }
}
