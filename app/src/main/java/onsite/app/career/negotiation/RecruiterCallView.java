package onsite.app.career.negotiation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.career.negotiation.DialogueLine;
import onsite.career.negotiation.DialogueOption;
import onsite.career.negotiation.FixedTerms;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.NegotiationMove.Kind;
import onsite.career.negotiation.NegotiationSetup;
import onsite.career.negotiation.NegotiationState;
import onsite.career.negotiation.OfferTerms;
import onsite.career.negotiation.PayComponent;
import onsite.career.offer.Money;
import onsite.career.offer.MoneyFormat;
import onsite.exercise.KebabCaseEnum;

/// View model of a call with a recruiter.
///
/// @param seq the number of the next move
/// @param kind the move to show as chosen: an invalid one, or one to confirm
/// @param sent the submitted amounts, and any question about them
public record RecruiterCallView(String id, int seq, Negotiation practice, String kind, Form sent, OwnWords own) {

    public List<Option> options(boolean rare) {
        return options().stream().filter(option -> isFolded(option) == rare).toList();
    }

    /// A move to confirm stands alone.
    private boolean isFolded(Option option) {
        return !option.chosen() && (own.isProposed() || option.isRare());
    }

    /// The title of the folded options.
    public String more() {
        if (own.isProposed()) {
            return "I meant something else";
        }
        return options(true).size() > 1 ? "Ask for a perk, or walk away" : "Walk away";
    }

    /// Whether to show the field for the candidate's own words. Typed words stay, even if the model is gone.
    public boolean takesWords() {
        return own.server().isPresent() || !own.text().isEmpty();
    }

    /// The name of the draft of those words.
    public String draft() {
        return "negotiation." + id;
    }

    public record Day(String name, boolean done, boolean today) {}

    public record Left(String number, String unit) {}

    /// One day's dialogue.
    public record Talk(String day, List<DialogueLine> lines) {}

    /// @param amount the default or submitted amount; empty if the sentence has none
    /// @param blanks of a package or a close
    public record Option(DialogueOption saying, String amount, List<Blank> blanks, boolean chosen, String note) {
        /// Rare options are collapsed, so that the page fits on a laptop screen.
        boolean isRare() {
            return saying.kind().perk().isPresent() || saying.kind() == Kind.WALK;
        }

        /// The rest of the sentence, with a leading space unless it's only punctuation.
        public String after() {
            return (saying.after().length() > 1 ? " " : "") + saying.after() + "”";
        }
    }

    /// One amount of a package or a close.
    ///
    /// @param before such as ` and`
    /// @param unit such as `in stock`
    public record Blank(String field, String before, String amount, String unit) {}

    public record Row(String name, String first, String now, boolean changed) {
        /// Whether this part was zero at first, and still is.
        public boolean none() {
            return !changed && now.chars().noneMatch(each -> each >= '1' && each <= '9');
        }
    }

    /// The first validation error; usually empty.
    public String complaint() {
        return Stream.concat(Stream.of(MoveForm.field(kind)), MoveForm.FIELDS.stream())
                .map(sent::complaint)
                .filter(complaint -> !complaint.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// The suggested moves, and the submitted one even if it isn't suggested.
    public List<Option> options() {
        List<DialogueOption> sayings = new ArrayList<>(practice.sayings());
        KebabCaseEnum.of(Kind.class, kind)
                .filter(chosen -> practice.allows(chosen) && sayings.stream().noneMatch(each -> each.kind() == chosen))
                .ifPresent(chosen -> sayings.add(practice.saying(chosen)));
        return sayings.stream()
                .sorted(Comparator.comparing(saying -> saying.kind() == Kind.SIGN))
                .map(this::option)
                .toList();
    }

    public static List<Talk> talks(Negotiation practice) {
        return practice.lines().stream()
                .collect(Collectors.groupingBy(DialogueLine::day, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(day -> new Talk(NegotiationState.dayName(day.getKey()), day.getValue()))
                .toList();
    }

    public List<Day> days() {
        NegotiationState state = practice.state();
        return IntStream.rangeClosed(0, state.deadline())
                .mapToObj(day -> new Day(
                        NegotiationState.dayName(day).substring(0, 3) + (day == state.deadline() ? ", deadline" : ""),
                        day < state.day(),
                        day == state.day()))
                .toList();
    }

    /// The time until the deadline, such as `1` and `day left`.
    public static Left left(NegotiationState state) {
        int days = state.deadline() - state.day();
        return days == 0
                ? new Left("Last", "day")
                : new Left(String.valueOf(days), days == 1 ? "day left" : "days left");
    }

    private Option option(DialogueOption saying) {
        boolean chosen = saying.kind().id().equals(kind);
        String amount = amount(
                MoveForm.field(saying.kind().id()), chosen, saying.amount().orElse(Money.ZERO));
        return new Option(saying, amount, blanks(saying, chosen), chosen, note(saying, chosen));
    }

    private String amount(String field, boolean chosen, Money suggested) {
        if (chosen || sent.has(field)) {
            return sent.value(field);
        }
        return suggested.cents() > 0 ? practice.setup().words(suggested) : "";
    }

    private boolean wasSent(String field) {
        return sent.has(field) || !sent.complaint(field).isEmpty();
    }

    private List<Blank> blanks(DialogueOption saying, boolean chosen) {
        List<PayComponent> parts = Stream.of(PayComponent.values())
                .filter(part -> saying.kind().hasParts())
                .filter(part -> saying.parts().containsKey(part) || wasSent(MoveForm.field(saying.kind(), part)))
                .toList();
        List<Blank> blanks = new ArrayList<>();
        for (PayComponent part : parts) {
            String field = MoveForm.field(saying.kind(), part);
            String before = blanks.isEmpty() ? "" : part == parts.getLast() ? " and" : ",";
            String unit = switch (part) {
                case BASE -> "base";
                case STOCK -> "in stock";
                case SIGN_ON -> "sign-on";
            };
            blanks.add(new Blank(
                    field, before, amount(field, chosen, saying.parts().getOrDefault(part, Money.ZERO)), unit));
        }
        return blanks;
    }

    private String note(DialogueOption saying, boolean chosen) {
        if (saying.kind() == Kind.BLUFF) {
            return "You don’t have one. This is a bluff.";
        }
        if (chosen) {
            var said = MoveForm.event(saying.kind(), sent, Optional.empty(), Optional.empty());
            return practice.isRuledOut(MoveForm.move(said, practice.setup().currency()))
                    ? practice.setup().recruiter().person() + " has already ruled that out."
                    : "";
        }
        boolean hasNoAmount = saying.kind().hasParts()
                ? saying.parts().values().stream().allMatch(Money.ZERO::equals)
                : saying.amount().equals(Optional.of(Money.ZERO));
        return hasNoAmount ? "That would be more than the number you cited." : "";
    }

    /// Each pay component, as first offered and now.
    public List<Row> rows() {
        OfferTerms first = practice.setup().opening();
        OfferTerms now = practice.state().table();
        FixedTerms fixed = first.fixed();
        List<Row> rows = new ArrayList<>(List.of(row("Base", first.base(), now.base())));
        // Nobody can ask for the fixed parts, so a missing one isn't worth a row.
        if (first.bonusPercent().signum() > 0) {
            String bonus = MoneyFormat.plain(first.bonusPercent()) + "%";
            rows.add(new Row("Bonus", bonus, bonus, false));
        }
        fixedRow("Bonus", fixed.bonus()).ifPresent(rows::add);
        boolean isUsualGrant = fixed.grant().years() == OfferTerms.YEARS;
        rows.add(row(isUsualGrant ? "Stock" : "Stock " + fixed.grant().words(), first.stock(), now.stock()));
        rows.add(row("Sign-on", first.signOn(), now.signOn()));
        fixedRow("Sign-on in year 2", fixed.secondSignOn()).ifPresent(rows::add);
        fixedRow("Other pay over four years", fixed.other()).ifPresent(rows::add);
        rows.add(row("Yearly average", first.average(), now.average()));
        if (!now.highestAverage().equals(now.average())) {
            rows.add(row("If the grant renews", first.highestAverage(), now.highestAverage()));
        }
        return rows;
    }

    private Optional<Row> fixedRow(String name, Money amount) {
        return amount.cents() == 0 ? Optional.empty() : Optional.of(row(name, amount, amount));
    }

    private Row row(String name, Money first, Money now) {
        NegotiationSetup setup = practice.setup();
        return new Row(name, setup.words(first), setup.words(now), !first.equals(now));
    }

    /// Other yearly averages to compare with.
    public List<Row> others() {
        NegotiationSetup setup = practice.setup();
        List<Row> others = new ArrayList<>();
        setup.rival()
                .ifPresent(rival ->
                        others.add(new Row(rival.company() + " pays", "", setup.words(rival.average()), false)));
        setup.current().ifPresent(pay -> others.add(new Row("You make now", "", setup.words(pay), false)));
        others.add(new Row("Market data", "", setup.words(practice.reported()), false));
        return others;
    }
}
