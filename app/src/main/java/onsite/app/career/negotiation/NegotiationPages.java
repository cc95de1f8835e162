package onsite.app.career.negotiation;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.answers.VoteGuessView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.lifecycle.SessionEventLog;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RepeatedForms;
import onsite.app.platform.web.Routes;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.NegotiationDebrief;
import onsite.career.negotiation.NegotiationMove;
import onsite.career.negotiation.PracticeOffer;
import onsite.career.negotiation.Recruiter;
import onsite.career.negotiation.StrategyResult;
import onsite.coach.session.TimedEvent;
import onsite.exercise.KebabCaseEnum;

/// Practice negotiations: their list, the call, and the debrief.
public record NegotiationPages(AppContext app) implements Routes {
    private static final int PAST = 10;
    private static final int SEEDS = 1_000_000;

    /// A stored session, and the negotiation replayed from it.
    private record Stored(SessionEventLog.StoredSession<NegotiationEvent> row, Negotiation practice) {
        String id() {
            return row.id().text();
        }

        Optional<NegotiatedRaiseGuess> guess() {
            return row.events().getLast().event() instanceof NegotiationEvent.Guess last
                    ? Optional.of(last.guess())
                    : Optional.empty();
        }

        /// See [OwnWords#allowed].
        String allowed() {
            return row.events().reversed().stream()
                    .flatMap(each -> each.event() instanceof NegotiationEvent.Say said
                            ? said.allowed().stream()
                            : Stream.<String>empty())
                    .findFirst()
                    .orElse("");
        }

        boolean needsGuess() {
            return guess().isEmpty() && NegotiatedRaiseGuess.isWorthAsking(practice);
        }
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                "/negotiation",
                context -> start(app.user(context), context, NegotiationOfferForm.sent(context, List.of())));
        routes.post("/negotiation", RepeatedForms.once(app.withUser(this::begin)));
        routes.post("/negotiation/example", RepeatedForms.once(app.withUser(this::beginExample)));
        routes.get("/negotiation/{id}", app.withUser(this::show));
        routes.post("/negotiation/{id}", app.withUser(this::say));
        routes.get("/negotiation/{id}/guess", this::askForGuess);
        routes.post("/negotiation/{id}/guess", app.withUser(this::guess));
        routes.post("/negotiation/{id}/replay", RepeatedForms.once(app.withUser(this::replay)));
    }

    private void start(UserContext user, Context context, NegotiationOfferForm own) {
        List<Stored> past = log(user).latest(PAST).stream()
                .flatMap(row -> restored(row).stream())
                .toList();
        List<NegotiationStartView.Call> calls = Stream.of(PracticeOffer.values())
                .map(each -> new NegotiationStartView.Call(each.id(), each.setup(0)))
                .toList();
        // The one that was practiced least recently comes next.
        List<Recruiter> met =
                past.stream().map(each -> each.practice().setup().recruiter()).toList();
        NegotiationStartView.Call next = calls.stream()
                .filter(call -> !met.contains(call.setup().recruiter()))
                .findFirst()
                .orElse(calls.getFirst());
        Optional<Stored> open =
                past.stream().filter(each -> each.practice().state().isOpen()).findFirst();
        List<NegotiationStartView.Call> others = calls.stream()
                .filter(call -> open.isPresent() || !call.equals(next))
                .toList();
        Optional<NegotiationStartView.Call> prepared = own.values().isEmpty()
                ? Optional.empty()
                : own.setup(0).map(setup -> new NegotiationStartView.Call("", setup));
        var view = new NegotiationStartView(
                open.map(this::past),
                next,
                others,
                own,
                prepared,
                List.of(Recruiter.values()),
                past.stream().map(this::past).toList(),
                StrategyResult.ALL,
                StrategyResult.ASSUMPTIONS);
        app.show(context, "career/negotiation/start", "Negotiation", Section.MOCK, view);
    }

    private NegotiationStartView.Past past(Stored stored) {
        Negotiation practice = stored.practice();
        return new NegotiationStartView.Past(
                stored.id(),
                practice.setup().company(),
                practice.setup().recruiter().person(),
                app.formatted(stored.row().at()),
                NegotiationResultView.result(practice));
    }

    private void begin(UserContext user, Context context) {
        NegotiationOfferForm typed = NegotiationOfferForm.sent(context, List.of());
        if (typed.setup(0).isEmpty()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            start(user, context, typed);
            return;
        }
        begin(user, context, typed);
    }

    private void beginExample(UserContext user, Context context) {
        PracticeOffer example = KebabCaseEnum.of(PracticeOffer.class, FormParams.text(context, "example", 20))
                .orElseThrow(() -> Refusals.invalid("No such offer", "The Negotiation page lists all offers."));
        begin(user, context, NegotiationOfferForm.of(example.setup(0)));
    }

    private void begin(UserContext user, Context context, NegotiationOfferForm offer) {
        String seed = String.valueOf(app.random().nextInt(SEEDS));
        open(user, context, List.of(event(new NegotiationEvent.Begin(seed, offer.values()))));
    }

    private TimedEvent<NegotiationEvent> event(NegotiationEvent event) {
        return new TimedEvent<>(event, app.now());
    }

    private void open(UserContext user, Context context, List<TimedEvent<NegotiationEvent>> events) {
        SubmissionId id = app.newId();
        log(user).begin(new SessionEventLog.StoredSession<>(id, events));
        context.redirect("/negotiation/" + id.text() + "#latest", HttpStatus.SEE_OTHER);
    }

    private void show(UserContext user, Context context) {
        Stored stored = find(user, context);
        if (stored.practice().state().isOpen()) {
            call(
                    context,
                    stored,
                    "",
                    new Form(Map.of()),
                    OwnWords.none(app.model(user).server(), stored.allowed()));
        } else {
            String company = stored.practice().setup().company();
            var view = new NegotiationResultView(
                    stored.id(), stored.practice(), NegotiationDebrief.of(stored.practice()), stored.guess());
            app.show(context, "career/negotiation/debrief", "Debrief: " + company + " offer", Section.MOCK, view);
        }
    }

    /// @param kind the move to show as chosen: an invalid one, or one to confirm
    private void call(Context context, Stored stored, String kind, Form sent, OwnWords own) {
        var view = new RecruiterCallView(stored.id(), stored.row().events().size(), stored.practice(), kind, sent, own);
        app.show(
                context, "career/negotiation/call", stored.practice().setup().company() + " offer", Section.MOCK, view);
    }

    private void say(UserContext user, Context context) {
        Stored stored = find(user, context);
        int seq = FormParams.integer(context, "seq");
        boolean isOpen = stored.practice().state().isOpen();
        String kind = FormParams.field(context, "say");
        var own = OwnWords.sent(context, app.model(user).server(), stored.allowed());
        if (isOpen && kind.isEmpty() && context.formParam("words") != null) {
            propose(user, context, stored, own);
            return;
        }
        if (isOpen && seq == stored.row().events().size()) {
            var form = new Form(FormParams.typed(context, MoveForm.FIELDS, 200));
            if (!MoveForm.check(stored.practice(), kind, form)) {
                context.status(HttpStatus.UNPROCESSABLE_CONTENT);
                call(context, stored, kind, form, own);
                return;
            }
            var move = KebabCaseEnum.of(NegotiationMove.Kind.class, kind).orElseThrow();
            Optional<String> allowed = Optional.of(own.allowed()).filter(digest -> !digest.isEmpty());
            var said = MoveForm.event(move, form, own.confirmedAs(move, form), allowed);
            log(user).appendAt(stored.row().id(), seq, event(said));
            user.drafts().closeForm(context);
        }
        String part = find(user, context).needsGuess() ? "/guess" : "#latest";
        context.redirect("/negotiation/" + stored.id() + part, HttpStatus.SEE_OTHER);
    }

    /// Shows the move that the model makes of the candidate's words. The recruiter hears nothing yet.
    private void propose(UserContext user, Context context, Stored stored, OwnWords own) {
        Optional<LanguageModelClient> model = app.model(user)
                .clientAfterYes("negotiation/" + stored.id())
                .filter(client -> own.server().equals(Optional.of(client.server())));
        String failure;
        if (model.isEmpty()) {
            failure = "There’s no model to read your words anymore.";
        } else if (own.text().isEmpty()) {
            failure = "Type what you’d say.";
        } else if (own.needsConsent()) {
            failure = "";
        } else {
            try {
                Optional<MoveReader.Proposal> read = new MoveReader(stored.practice(), own.text()).ask(model.get());
                if (read.isPresent() && stored.practice().allows(read.get().kind())) {
                    MoveReader.Proposal move = read.get();
                    call(context, stored, move.kind().id(), move.form(), own.proposing(move.kind(), move.form()));
                    return;
                }
                failure = read.isEmpty()
                        ? "The model couldn’t match that to a move. Try other words, or choose a reply below."
                        : "That sounds like a move you can’t make at this point. Choose a reply below.";
            } catch (LanguageModelClient.Unavailable e) {
                failure = e.sentence();
            }
        }
        call(context, stored, "", new Form(Map.of()), own.failing(failure));
    }

    private void askForGuess(Context context) {
        Stored stored = find(app.user(context), context);
        if (stored.needsGuess()) {
            VoteGuessView view = NegotiatedRaiseGuess.view(stored.id(), stored.practice());
            app.show(context, "platform/answers/guess", "Your guess", Section.MOCK, view);
        } else {
            context.redirect("/negotiation/" + stored.id(), HttpStatus.SEE_OTHER);
        }
    }

    /// Only the first guess counts.
    private void guess(UserContext user, Context context) {
        Stored stored = find(user, context);
        if (stored.needsGuess()) {
            KebabCaseEnum.of(NegotiatedRaiseGuess.class, FormParams.field(context, "guess"))
                    .map(guess -> event(new NegotiationEvent.Guess(guess)))
                    .ifPresent(said -> log(user)
                            .appendAt(stored.row().id(), stored.row().events().size(), said));
        }
        context.redirect("/negotiation/" + stored.id(), HttpStatus.SEE_OTHER);
    }

    private void replay(UserContext user, Context context) {
        List<TimedEvent<NegotiationEvent>> events = find(user, context).row().events();
        int moves = FormParams.integer(context, "move");
        if (moves < 0 || moves >= events.size()) {
            throw Refusals.invalid("No such move", "This negotiation doesn't have that many moves.");
        }
        open(
                user,
                context,
                events.subList(0, moves + 1).stream()
                        .map(each -> new TimedEvent<>(each.event(), app.now()))
                        .toList());
    }

    private Stored find(UserContext user, Context context) {
        return SubmissionId.of(context.pathParam("id"))
                .flatMap(log(user)::find)
                .flatMap(NegotiationPages::restored)
                .orElseThrow(() -> Refusals.notFound("No such negotiation", "This negotiation doesn't exist."));
    }

    /// Empty if the row is damaged.
    private static Optional<Stored> restored(SessionEventLog.StoredSession<NegotiationEvent> row) {
        return Optional.of(row.events().getFirst().event())
                .flatMap(first -> first instanceof NegotiationEvent.Begin begin
                                && begin.seed().matches("\\d{1,9}")
                        ? new NegotiationOfferForm(begin.offer()).setup(Long.parseLong(begin.seed()))
                        : Optional.empty())
                .map(setup -> new Stored(row, Negotiation.replay(setup, moves(row.events(), setup.currency()))));
    }

    private static List<NegotiationMove> moves(List<TimedEvent<NegotiationEvent>> events, Currency currency) {
        return events.stream()
                .flatMap(each -> each.event() instanceof NegotiationEvent.Say said
                        ? Stream.of(MoveForm.move(said, currency))
                        : Stream.empty())
                .toList();
    }

    private static SessionEventLog<NegotiationEvent> log(UserContext user) {
        return new SessionEventLog<>(user.journal(), NegotiationEntries.KIND);
    }
}
