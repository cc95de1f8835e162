package onsite.app.interview.friend;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.app.interview.mock.MockHomeView;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.text.RecordJson;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.Member;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.RequestIdentity;
import onsite.app.platform.web.Routes;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.jspecify.annotations.Nullable;

/// Routes that create an invitation link for a round with a friend, and list earlier ones.
record InvitePages(SharedRoundAccess rounds) implements Routes {
    private static final String PATH = "/together";
    private static final int NAME_MAX = 40;
    private static final int LISTED = 20;
    private static final int MINUTES = 45;

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, this::form);
        routes.post(PATH, RepeatedForms.once(this::invite));
    }

    private void form(Context context) {
        List<RoundInviteLink> links = rounds.links().of(rounds.app().people().apply(context), LISTED);
        Optional<Problem> problem = problem(context.queryParam("problem"));
        var view = new SharedRoundView.New(
                links.stream().map(RoundInviteLink::hostName).findFirst().orElseGet(() -> memberName(context)),
                problem.map(it -> it.slug().text()).orElse(""),
                problem.map(Problem::name).orElse(""),
                links.stream().map(link -> past(rounds.read(link, true))).toList());
        rounds.app().show(context, "interview/friend/shared-new", "Practice with a friend", Section.MOCK, view);
    }

    private MockHomeView.Past past(RoundWithFriend shared) {
        return new MockHomeView.Past(
                shared.address(),
                shared.other().isEmpty() ? "Nobody has joined" : shared.title(),
                shared.round().plan().name(),
                rounds.app().results().moment(shared.link().at()),
                switch (shared.phase(rounds.app().now())) {
                    case INVITED -> "Waiting";
                    case READY, RUNNING -> "In progress";
                    case OVER -> "Ended";
                    case CALLED_OFF -> shared.link().withdrawn() ? "Withdrawn" : "Expired";
                });
    }

    /// Empty without a slug.
    private Optional<Problem> problem(@Nullable String field) {
        String slug = Objects.requireNonNullElse(field, "");
        if (slug.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Optional.of(slug)
                .filter(Slug::isSlug)
                .flatMap(it -> rounds.app().catalog().problem(new Slug(it)))
                .orElseThrow(() -> Refusals.notFound("No such problem", "Onsite has no problem with this name.")));
    }

    /// The default value of the `name` field. Empty outside a group, and if the member's name is too long.
    static String memberName(Context context) {
        return RequestIdentity.of(context)
                .member()
                .map(Member::name)
                .filter(name -> name.length() <= NAME_MAX)
                .orElse("");
    }

    /// Reads the `name` field, collapsed to one line.
    static String name(Context context) {
        String name = FormParams.text(context, "name", NAME_MAX)
                .replaceAll("[\\p{C}\\s]+", " ")
                .strip();
        if (name.isEmpty()) {
            throw Refusals.invalid("No name", "Enter your name.");
        }
        return name;
    }

    private void invite(Context context) {
        MockUserContext mock = rounds.mocks().user(context);
        String name = name(context);
        boolean design = choice(context, "type", "coding", "design");
        boolean interviews = choice(context, "role", "candidate", "interviewer");
        RoundPlan plan = problem(context.formParam("problem"))
                .map(problem -> RoundPlan.single(problem.slug(), MINUTES))
                .orElseGet(() -> mock.draws()
                        .withFriend(mock.mocks().kind((design ? RoundType.DESIGN : RoundType.CODING).id())));
        SessionId id = SessionId.next(rounds.app().random());
        rounds.links()
                .add(
                        id,
                        mock.user().person(),
                        name,
                        interviews,
                        RecordJson.write(plan.withFriend()),
                        plan.type() == RoundType.DESIGN
                                ? RoundWithFriend.DRAWING
                                : mock.user()
                                        .usualLanguage()
                                        .orElse(Language.JAVA)
                                        .id(),
                        rounds.app().now());
        context.redirect(RoundWithFriend.HOST + id, HttpStatus.SEE_OTHER);
    }

    /// Reads a two-valued field.
    ///
    /// @return true for `other`; false for `usual`, or if the field is missing
    private static boolean choice(Context context, String field, String usual, String other) {
        String value = FormParams.field(context, field);
        if (!List.of("", usual, other).contains(value)) {
            throw Refusals.invalid("Unknown " + field, "Choose " + usual + " or " + other + ".");
        }
        return value.equals(other);
    }
}
