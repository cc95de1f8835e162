package onsite.app.negotiation;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.rounds.GuessView;
import onsite.app.store.Kind;
import onsite.app.store.SubmissionId;
import onsite.app.store.TalkLog;
import onsite.app.store.TalkLog.Said;
import onsite.app.web.Chrome;
import onsite.app.web.Form;
import onsite.app.web.Forms;
import onsite.app.web.Moment;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.career.negotiation.Move;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.Outcomes;
import onsite.career.negotiation.PracticeOffer;
import onsite.career.negotiation.Recruiter;
import onsite.career.offer.Money;
import onsite.career.typed.OldNumbers;
import onsite.exercise.Identified;

/// Practice negotiations: their list, the call, and the debrief.
public final class NegotiationPages implements Routes {
    private static final int PAST = 10;
    private static final int SEEDS = 1_000_000;
    private static final String SEED = "seed";
    private static final String SAY = "say";
    private static final String GUESS = "guess";
    private static final String AMOUNT = "amount";

    private final House house;

    public NegotiationPages(House house) {
        this.house = house;
    }

    /// A stored session, and the negotiation replayed from it.
    private record Stored(TalkLog.Talk row, Negotiation practice) {
        String id() {
            return row.id().text();
        }

        Optional<Guess> guess() {
            return Identified.of(Guess.class, row.said().getLast().fields().getOrDefault(GUESS, ""));
        }

        boolean needsGuess() {
            return guess().isEmpty() && Guess.isWorthAsking(practice);
        }
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(
                "/negotiation", context -> start(house.visit(context), context, TypedOffer.sent(context, List.of())));
        routes.post("/negotiation", this::begin);
        routes.post("/negotiation/example", this::beginExample);
        routes.get("/negotiation/{id}", this::show);
        routes.post("/negotiation/{id}", this::say);
        routes.get("/negotiation/{id}/guess", this::askForGuess);
        routes.post("/negotiation/{id}/guess", this::guess);
        routes.post("/negotiation/{id}/replay", this::replay);
    }

    private void start(Visit visit, Context context, TypedOffer own) {
        List<Stored> past = log(visit).latest(PAST).stream()
                .flatMap(row -> restored(row).stream())
                .toList();
        List<StartView.Call> calls = Stream.of(PracticeOffer.values())
                .map(each -> new StartView.Call(each.id(), each.setup(0)))
                .toList();
        // The one that was practiced least recently comes next.
        List<Recruiter> met =
                past.stream().map(each -> each.practice().setup().recruiter()).toList();
        StartView.Call next = calls.stream()
                .filter(call -> !met.contains(call.setup().recruiter()))
                .findFirst()
                .orElse(calls.getFirst());
        Optional<Stored> open =
                past.stream().filter(each -> each.practice().state().isOpen()).findFirst();
        var view = new StartView(
                open.map(this::past),
                next,
                calls.stream()
                        .filter(call -> open.isPresent() || !call.equals(next))
                        .toList(),
                own,
                own.values().isEmpty() ? Optional.empty() : own.setup(0).map(setup -> new StartView.Call("", setup)),
                List.of(Recruiter.values()),
                past.stream().map(this::past).toList(),
                Outcomes.ALL,
                Outcomes.ASSUMPTIONS);
        house.show(context, "negotiation/start", "Negotiation", Chrome.Section.MOCK, view);
    }

    private StartView.Past past(Stored stored) {
        Negotiation practice = stored.practice();
        return new StartView.Past(
                stored.id(),
                practice.setup().company(),
                practice.setup().recruiter().person(),
                Moment.of(stored.row().at(), house.now(), house.zone()),
                Debriefs.result(practice));
    }

    private void begin(Context context) {
        Visit visit = house.visit(context);
        TypedOffer typed = TypedOffer.sent(context, List.of());
        if (typed.setup(0).isEmpty()) {
            context.status(HttpStatus.UNPROCESSABLE_CONTENT);
            start(visit, context, typed);
            return;
        }
        begin(visit, context, typed);
    }

    private void beginExample(Context context) {
        Visit visit = house.visit(context);
        PracticeOffer example = Identified.of(PracticeOffer.class, Forms.text(context, "example", 20))
                .orElseThrow(() -> new Refusal(422, "No such offer", "The Negotiation page lists all offers."));
        begin(visit, context, TypedOffer.of(example.setup(0)));
    }

    private void begin(Visit visit, Context context, TypedOffer offer) {
        Map<String, String> fields = new HashMap<>(offer.values());
        fields.put(SEED, String.valueOf(house.random().nextInt(SEEDS)));
        open(visit, context, List.of(new Said(fields, house.now())));
    }

    private void open(Visit visit, Context context, List<Said> said) {
        SubmissionId id = SubmissionId.next(house.now(), house.random());
        log(visit).begin(new TalkLog.Talk(id, said));
        context.redirect("/negotiation/" + id.text() + "#latest", HttpStatus.SEE_OTHER);
    }

    private void show(Context context) {
        Visit visit = house.visit(context);
        Stored stored = find(visit, context);
        if (stored.practice().state().isOpen()) {
            call(context, stored, "", new Form(Map.of()));
        } else {
            String company = stored.practice().setup().company();
            house.show(
                    context,
                    "negotiation/debrief",
                    "Debrief: " + company + " offer",
                    Chrome.Section.MOCK,
                    Debriefs.view(stored.id(), stored.practice(), stored.guess()));
        }
    }

    /// @param kind the submitted move, if it was invalid
    private void call(Context context, Stored stored, String kind, Form sent) {
        CallView view = Calls.view(stored.id(), stored.row().said().size(), stored.practice(), kind, sent);
        house.show(context, "negotiation/call", view.company() + " offer", Chrome.Section.MOCK, view);
    }

    private void say(Context context) {
        Visit visit = house.visit(context);
        Stored stored = find(visit, context);
        int seq = Forms.whole(context, "seq");
        String id = stored.id();
        if (seq == stored.row().said().size() && stored.practice().state().isOpen()) {
            String kind = Forms.field(context, SAY);
            String field = Calls.field(kind);
            var form = new Form(Forms.typed(context, Calls.FIELDS, 200));
            if (!Calls.check(stored.practice(), kind, form)) {
                context.status(HttpStatus.UNPROCESSABLE_CONTENT);
                call(context, stored, kind, form);
                return;
            }
            Map<String, String> sent = Map.of(SAY, kind, AMOUNT, form.value(field));
            log(visit).say(stored.row().id(), seq, new Said(sent, house.now()));
        }
        String part = find(visit, context).needsGuess() ? "/guess" : "#latest";
        context.redirect("/negotiation/" + id + part, HttpStatus.SEE_OTHER);
    }

    private void askForGuess(Context context) {
        Stored stored = find(house.visit(context), context);
        if (stored.needsGuess()) {
            GuessView view = Guess.view(stored.id(), stored.practice());
            house.show(context, "rounds/guess", "Your guess", Chrome.Section.MOCK, view);
        } else {
            context.redirect("/negotiation/" + stored.id(), HttpStatus.SEE_OTHER);
        }
    }

    /// Only the first guess counts.
    private void guess(Context context) {
        Visit visit = house.visit(context);
        Stored stored = find(visit, context);
        Identified.of(Guess.class, Forms.field(context, GUESS))
                .filter(_ -> stored.needsGuess())
                .map(guess -> new Said(Map.of(GUESS, guess.id()), house.now()))
                .ifPresent(said ->
                        log(visit).say(stored.row().id(), stored.row().said().size(), said));
        context.redirect("/negotiation/" + stored.id(), HttpStatus.SEE_OTHER);
    }

    private void replay(Context context) {
        Visit visit = house.visit(context);
        List<Said> said = find(visit, context).row().said();
        int moves = Forms.whole(context, "move");
        if (moves < 0 || moves >= said.size()) {
            throw new Refusal(422, "No such move", "This practice doesn't have that many moves.");
        }
        open(
                visit,
                context,
                said.subList(0, moves + 1).stream()
                        .map(each -> new Said(each.fields(), house.now()))
                        .toList());
    }

    private Stored find(Visit visit, Context context) {
        return SubmissionId.of(context.pathParam("id"))
                .flatMap(log(visit)::find)
                .flatMap(NegotiationPages::restored)
                .orElseThrow(() -> new Refusal(404, "No such practice", "This practice doesn't exist."));
    }

    /// Empty if the row is damaged.
    private static Optional<Stored> restored(TalkLog.Talk row) {
        Map<String, String> first = row.said().getFirst().fields();
        String seed = first.getOrDefault(SEED, "");
        return seed.matches("\\d{1,9}")
                ? TypedOffer.stored(first)
                        .setup(Long.parseLong(seed))
                        .map(setup -> new Stored(row, Negotiation.replay(setup, moves(row.said(), setup.currency()))))
                : Optional.empty();
    }

    private static List<Move> moves(List<Said> said, Currency currency) {
        return said.stream()
                .skip(1)
                .map(Said::fields)
                .flatMap(each -> Identified.of(Move.Kind.class, each.getOrDefault(SAY, ""))
                        .map(kind -> move(kind, each.getOrDefault(AMOUNT, ""), currency))
                        .stream())
                .toList();
    }

    private static Move move(Move.Kind kind, String amount, Currency currency) {
        return Wanted.read(amount, kind.part(), currency)
                .found()
                .map(wanted -> new Move(kind, wanted.low(), wanted.top()))
                .orElseGet(() ->
                        new Move(kind, OldNumbers.money(amount).map(Money::of).orElse(Money.ZERO)));
    }

    private static TalkLog log(Visit visit) {
        return visit.journal().talks(Kind.NEGOTIATION);
    }
}
