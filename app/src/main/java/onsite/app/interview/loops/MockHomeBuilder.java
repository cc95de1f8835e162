package onsite.app.interview.loops;

import io.javalin.http.Context;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.mock.MockHomeView;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.mock.RoundExercisePicker;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.UnfinishedMocks;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.web.FormParams;
import onsite.coach.mock.LoopRequest;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// Builds the Mock page around the candidate's interviews: their rounds and companies come first.
record MockHomeBuilder(MockUserContext mock) {
    private static final int LOOPS = 20;
    private static final int SINGLES = 100;

    MockHomeView build(Context context) {
        Optional<Company> asked = FormParams.query(context, "company")
                .filter(Slug::isSlug)
                .map(Slug::new)
                .flatMap(mock.user().interviews()::company);
        List<UpcomingInterview> ahead = mock.user().interviews().ahead();
        List<RoundKind> needed = needed();
        Set<Slug> own = ahead.stream()
                .flatMap(each -> each.company().stream())
                .map(Company::slug)
                .collect(Collectors.toSet());
        List<Company> companies = mock.user().interviews().companies();
        return new MockHomeView(
                needed.stream().map(this::choice).toList(),
                mock.mocks().roundKinds().menu().stream()
                        .filter(kind -> !needed.contains(kind))
                        .map(this::choice)
                        .toList(),
                FormParams.query(context, "round")
                        .flatMap(mock.mocks().roundKinds()::named)
                        .map(this::choice),
                unfinished(asked),
                offer(asked, ahead),
                mock.draws().level().id(),
                companies.stream()
                        .filter(each -> own.contains(each.slug()))
                        .map(this::company)
                        .toList(),
                companies.stream()
                        .filter(each -> !own.contains(each.slug()))
                        .map(this::company)
                        .toList(),
                List.of(Level.values()),
                String.valueOf(mock.app().random().nextInt(RoundExercisePicker.SEEDS)),
                past());
    }

    /// The kinds of the rounds ahead; without any, those of a typical onsite.
    private List<RoundKind> needed() {
        List<Round> rounds = mock.user().interviews().rounds();
        return (rounds.isEmpty() ? Round.typical(LoopPhase.ONSITE) : rounds)
                .stream()
                        .flatMap(round -> mock.mocks().roundKinds().holding(round).stream())
                        .distinct()
                        .toList();
    }

    MockHomeView.Choice choice(RoundKind kind) {
        return new MockHomeView.Choice(kind, mock.draws().expected(kind));
    }

    /// The next interview, at the company that the address asks for, if any.
    private Optional<MockHomeView.Offer> offer(Optional<Company> asked, List<UpcomingInterview> ahead) {
        Optional<UpcomingInterview> next = ahead.stream()
                .filter(each ->
                        asked.isEmpty() || each.company().map(Company::slug).equals(asked.map(Company::slug)))
                .findFirst();
        Optional<LoopPhase> stage = next.flatMap(UpcomingInterview::phase);
        return next.flatMap(UpcomingInterview::company)
                .or(() -> asked)
                .or(() ->
                        mock.draws().company().map(usual -> stage.map(usual::at).orElse(usual)))
                .map(company -> new MockHomeView.Offer(company, stage));
    }

    /// The newest loop with rounds left. Without a company to look for, a single round counts, too.
    private Optional<UnfinishedMocks.Entry> unfinished(Optional<Company> asked) {
        return new UnfinishedMocks(mock.user().practice().rounds())
                .includingUnstarted(mock.app().now()).stream()
                        .filter(each -> asked.isEmpty() || each.company().equals(asked.map(Company::slug)))
                        .findFirst();
    }

    /// Newest first.
    private List<MockHomeView.Past> past() {
        Stream<MockHomeView.Past> loops = mock.sessions().loops(LOOPS).stream()
                .map(loop -> new MockHomeView.Past(
                        "/mocks/" + loop.id(),
                        loop.name(),
                        loop.loop().level().label(),
                        mock.app().results().moment(loop.startedAt()),
                        LoopView.of(mock, loop).summary()));
        Stream<MockHomeView.Past> singles =
                mock.sessions().singles(SINGLES).stream().map(each -> MockPages.past(mock, each));
        return Stream.concat(loops, singles)
                .sorted(Comparator.comparing((MockHomeView.Past each) ->
                                Instant.parse(each.at().iso()))
                        .reversed())
                .toList();
    }

    private MockHomeView.CompanyView company(Company company) {
        return new MockHomeView.CompanyView(
                company,
                company.rounds().stream().map(MockHomeBuilder::round).toList(),
                company.reported()
                        .map(reported -> reported.tiers().stream().limit(1).flatMap(List::stream))
                        .orElseGet(() -> company.typical().problems().stream().sorted())
                        .flatMap(slug -> mock.app().catalog().problem(slug).stream())
                        .map(p -> new MockHomeView.Link("/problems/" + p.slug(), p.name()))
                        .toList(),
                new LoopRequest(company, Level.SENIOR, false, 0).rounds().size());
    }

    private static MockHomeView.RoundLine round(Round round) {
        List<String> about = new ArrayList<>();
        about.add(
                round.phase().label().equals(round.name()) ? "" : round.phase().label());
        round.also().stream()
                .sorted()
                .forEach(type -> about.add("plus one " + type.label().toLowerCase(Locale.ROOT) + " question"));
        about.add(round.onlyFor().map(roles -> "only for " + roles).orElse(""));
        about.add(round.type() == RoundType.CODING && round.questions() > 1 ? round.questions() + " problems" : "");
        about.add(round.problemMinutes() < round.minutes() ? round.problemMinutes() + " minutes for coding" : "");
        about.add(round.runsCode() ? "" : "you can't run code");
        about.add(round.hasVeto() ? "can veto" : "");
        return new MockHomeView.RoundLine(
                round, about.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(", ")));
    }
}
