package onsite.app.negotiation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.web.Form;
import onsite.career.negotiation.DialogueLine;
import onsite.career.negotiation.MoveOption;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.NegotiationMove.Kind;
import onsite.career.negotiation.NegotiationSetup;
import onsite.career.negotiation.NegotiationState;
import onsite.career.negotiation.OfferTerms;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;

/// Builds the call page's view of a negotiation in progress, and validates moves.
final class RecruiterCallPresenter {
    /// The amount fields of all moves.
    static final List<String> FIELDS = Stream.of(Kind.values())
            .filter(Kind::hasAmount)
            .map(kind -> field(kind.id()))
            .toList();

    private RecruiterCallPresenter() {}

    static String field(String kind) {
        return "amount-" + kind;
    }

    /// @param sent the submitted form, shown again if it has errors
    static RecruiterCallView view(String id, int seq, Negotiation practice, String kind, Form sent) {
        NegotiationSetup setup = practice.setup();
        NegotiationState state = practice.state();
        return new RecruiterCallView(
                id,
                seq,
                setup.company(),
                setup.recruiter().person(),
                days(state),
                left(state),
                talks(practice),
                practice.sayings().stream()
                        .sorted(Comparator.comparing(saying -> saying.kind() == Kind.SIGN))
                        .map(saying -> option(setup, saying, kind, sent))
                        .toList(),
                rows(setup, state.table()),
                others(practice),
                practice.told(),
                practice.unknown(),
                sent.complaint(field(kind)),
                sent);
    }

    /// Validates a move. If it's invalid, adds an error for its [#field] to the form.
    static boolean check(Negotiation practice, String kind, Form form) {
        String field = field(kind);
        Optional<Kind> chosen = practice.sayings().stream()
                .map(MoveOption::kind)
                .filter(each -> each.id().equals(kind))
                .findFirst();
        if (chosen.isEmpty()) {
            form.complain(field, "Choose what to say.");
        } else if (chosen.get().hasAmount()) {
            Money now = practice.now(chosen.get());
            form.require(field, "Enter an amount, such as 60K.");
            form.read(
                            field,
                            text -> RequestedAmount.read(
                                    text, chosen.get().part(), practice.setup().currency()))
                    .filter(wanted -> wanted.low().compareTo(now) <= 0)
                    .ifPresent(_ -> form.complain(
                            field, "You already have " + practice.setup().words(now) + ". Enter more than that."));
        }
        return !form.hasComplaints();
    }

    static List<RecruiterCallView.Talk> talks(Negotiation practice) {
        return practice.lines().stream()
                .collect(Collectors.groupingBy(DialogueLine::day, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(day -> new RecruiterCallView.Talk(NegotiationState.dayName(day.getKey()), day.getValue()))
                .toList();
    }

    private static List<RecruiterCallView.Day> days(NegotiationState state) {
        return IntStream.rangeClosed(0, state.deadline())
                .mapToObj(day -> new RecruiterCallView.Day(
                        NegotiationState.dayName(day).substring(0, 3) + (day == state.deadline() ? ", deadline" : ""),
                        day < state.day(),
                        day == state.day()))
                .toList();
    }

    static RecruiterCallView.Left left(NegotiationState state) {
        int days = state.deadline() - state.day();
        return days == 0
                ? new RecruiterCallView.Left("Last", "day")
                : new RecruiterCallView.Left(String.valueOf(days), days == 1 ? "day left" : "days left");
    }

    private static RecruiterCallView.Option option(NegotiationSetup setup, MoveOption saying, String kind, Form sent) {
        boolean chosen = saying.kind().id().equals(kind);
        String field = field(saying.kind().id());
        return new RecruiterCallView.Option(
                saying,
                chosen || sent.has(field)
                        ? sent.value(field)
                        : saying.amount().map(setup::words).orElse(""),
                chosen,
                saying.kind() == Kind.BLUFF ? "You don’t have one. This is a bluff." : "");
    }

    private static List<RecruiterCallView.Row> rows(NegotiationSetup setup, OfferTerms now) {
        OfferTerms first = setup.opening();
        String bonus = MoneyFormat.plain(first.bonusPercent()) + "%";
        return Stream.of(
                        row(setup, "Base", first.base(), now.base()),
                        new RecruiterCallView.Row("Bonus", bonus, bonus, false),
                        row(setup, "Stock", first.stock(), now.stock()),
                        row(setup, "Sign-on", first.signOn(), now.signOn()),
                        row(setup, "Yearly average", first.average(), now.average()))
                // Nobody can ask for a bonus, so a missing one isn't worth a row.
                .filter(row -> !row.now().equals("0%"))
                .toList();
    }

    private static RecruiterCallView.Row row(NegotiationSetup setup, String name, Money first, Money now) {
        return new RecruiterCallView.Row(name, setup.words(first), setup.words(now), !first.equals(now));
    }

    private static List<RecruiterCallView.Row> others(Negotiation practice) {
        NegotiationSetup setup = practice.setup();
        List<RecruiterCallView.Row> others = new ArrayList<>();
        setup.rival()
                .ifPresent(rival -> others.add(
                        new RecruiterCallView.Row(rival.company() + " pays", "", setup.words(rival.average()), false)));
        setup.current()
                .ifPresent(pay -> others.add(new RecruiterCallView.Row("You make now", "", setup.words(pay), false)));
        others.add(new RecruiterCallView.Row("Market data", "", setup.words(practice.reported()), false));
        return others;
    }
}
