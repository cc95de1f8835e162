package onsite.app.career.negotiation;

import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.NegotiationMove;
import onsite.career.negotiation.NegotiationMove.Kind;
import onsite.career.negotiation.NegotiationSetup;
import onsite.career.negotiation.PayComponent;
import onsite.career.offer.Money;
import onsite.exercise.KebabCaseEnum;

/// The fields of the form that makes a move, and their way into a stored event and back.
final class MoveForm {
    /// The amount fields of all moves.
    static final List<String> FIELDS =
            Stream.of(Kind.values()).flatMap(kind -> fields(kind).stream()).toList();

    private MoveForm() {}

    /// Has the amount of a single request, and the errors that are about the whole move.
    static String field(String kind) {
        return "amount-" + kind;
    }

    static String field(Kind kind, PayComponent part) {
        return kind.hasParts() ? field(kind.id()) + "-" + part.id() : field(kind.id());
    }

    static List<String> fields(Kind kind) {
        if (kind.hasParts()) {
            return Stream.of(PayComponent.values())
                    .map(part -> field(kind, part))
                    .toList();
        }
        return kind.hasAmount() ? List.of(field(kind.id())) : List.of();
    }

    /// Validates a move. If it's invalid, adds an error to the form.
    static boolean check(Negotiation practice, String id, Form form) {
        Optional<Kind> chosen = KebabCaseEnum.of(Kind.class, id).filter(practice::allows);
        if (chosen.isEmpty()) {
            form.complain(field(id), "Choose what to say.");
        } else if (chosen.get().hasAmount()) {
            form.require(field(id), "Enter an amount, such as 60K.");
            checkAmount(practice, form, field(id), chosen.get().part(), practice.now(chosen.get()));
        } else if (chosen.get().hasParts()) {
            checkParts(practice, chosen.get(), form);
        }
        return !form.hasComplaints();
    }

    private static void checkParts(Negotiation practice, Kind kind, Form form) {
        if (fields(kind).stream().noneMatch(form::has)) {
            form.complain(field(kind.id()), "Enter at least one amount.");
        }
        for (PayComponent part : PayComponent.values()) {
            String field = field(kind, part);
            checkAmount(
                            practice,
                            form,
                            field,
                            Optional.of(part),
                            practice.state().table().get(part))
                    .filter(wanted -> !wanted.low().equals(wanted.top()))
                    .ifPresent(_ -> form.complain(field, "Enter one amount for " + part.words() + ", not a range."));
        }
    }

    private static Optional<RequestedAmount> checkAmount(
            Negotiation practice, Form form, String field, Optional<PayComponent> part, Money now) {
        NegotiationSetup setup = practice.setup();
        Optional<RequestedAmount> wanted = form.read(field, text -> RequestedAmount.read(text, part, setup.currency()));
        if (wanted.isPresent() && wanted.get().low().compareTo(now) <= 0) {
            form.complain(field, "You already have " + setup.words(now) + ". Enter more than that.");
        }
        return wanted;
    }

    static NegotiationEvent.Say event(Kind kind, Form form, Optional<String> words, Optional<String> allowed) {
        Map<String, String> parts = new HashMap<>();
        for (PayComponent part : PayComponent.values()) {
            if (kind.hasParts() && form.has(field(kind, part))) {
                parts.put(part.id(), form.value(field(kind, part)));
            }
        }
        return new NegotiationEvent.Say(kind, form.value(field(kind.id())), words, allowed, parts);
    }

    static NegotiationMove move(NegotiationEvent.Say said, Currency currency) {
        Kind kind = said.say();
        NegotiationMove move = kind.hasParts()
                ? NegotiationMove.of(kind, parts(said, currency))
                : RequestedAmount.read(said.amount(), kind.part(), currency)
                        .found()
                        .map(wanted -> new NegotiationMove(kind, wanted.low(), wanted.top()))
                        .orElseGet(() -> new NegotiationMove(kind, Money.ZERO));
        return move.inWords(said.words().orElse(""));
    }

    private static Map<PayComponent, Money> parts(NegotiationEvent.Say said, Currency currency) {
        Map<PayComponent, Money> parts = new TreeMap<>();
        for (PayComponent part : PayComponent.values()) {
            Optional.ofNullable(said.parts().get(part.id()))
                    .flatMap(text -> RequestedAmount.read(text, Optional.of(part), currency)
                            .found())
                    .ifPresent(wanted -> parts.put(part, wanted.low()));
        }
        return parts;
    }
}
