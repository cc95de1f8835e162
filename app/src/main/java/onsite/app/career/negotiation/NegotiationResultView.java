package onsite.app.career.negotiation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.web.FormParams;
import onsite.career.negotiation.Negotiation;
import onsite.career.negotiation.NegotiationDebrief;
import onsite.career.negotiation.NegotiationSetup;
import onsite.career.negotiation.NegotiationSetup.Rival;
import onsite.career.negotiation.NegotiationState;
import onsite.career.negotiation.OfferTerms;
import onsite.career.negotiation.PayComponent;
import onsite.career.negotiation.Perk;
import onsite.career.negotiation.PracticeOffer;
import onsite.career.offer.Money;
import onsite.coach.session.ScoreRow;
import onsite.exercise.text.HumanFormat;

/// The result of a practice call: the shared debrief, plus what's specific to a negotiation.
public record NegotiationResultView(
        String id, Negotiation practice, NegotiationDebrief analysis, Optional<NegotiatedRaiseGuess> guess) {
    private static final int BOXES = 4;

    /// The example offers, which no real email may cite.
    private static final List<Rival> EXAMPLE_RIVALS = List.of(
            new Rival("Amazon", Money.of(335_000)),
            new Rival("Google", Money.of(298_500)),
            new Rival("Fernhill", Money.of(150_000)));

    /// @param gained such as `Gained $20K.` or `Lost $20K.`
    /// @param gain the sign of what was gained
    /// @param missed such as `Missed $20K.`; empty if there was no more to get
    public record Said(String day, String said, String note, String gained, int gain, String missed) {}

    /// In a few characters, such as `+$98K`.
    static String result(Negotiation practice) {
        NegotiationState state = practice.state();
        return switch (state.end()) {
            case OPEN -> {
                RecruiterCallView.Left left = RecruiterCallView.left(state);
                yield left.number() + " " + left.unit();
            }
            case SIGNED ->
                gain(
                        practice.setup(),
                        state.table().total().minus(practice.setup().opening().total()));
            case WALKED -> "Walked away";
            case WITHDRAWN -> "No offer";
        };
    }

    private static String gain(NegotiationSetup setup, Money gained) {
        return (gained.cents() > 0 ? "+" : "") + setup.words(gained).replace("-", "−");
    }

    static String subject(NegotiationSetup setup) {
        return "Your " + setup.company() + " negotiation, over four years";
    }

    private NegotiationSetup setup() {
        return practice.setup();
    }

    public DebriefView debrief() {
        boolean lost = practice.state().end() == NegotiationState.End.WITHDRAWN;
        boolean walked = practice.state().end() == NegotiationState.End.WALKED;
        return new DebriefView(
                subject(setup()),
                walked ? walked() : headline(lost),
                walked ? Optional.empty() : weakest(),
                lost || walked ? "What happened" : share(percent()),
                lost || walked ? "" : goodwill(),
                guess.map(NegotiatedRaiseGuess::sentence).orElse(""),
                lost || walked ? List.of() : rows(),
                List.of(
                        new DebriefView.Link("Write a counteroffer", letter(), ""),
                        new DebriefView.Link("All negotiations", "/negotiation", "")));
    }

    /// The address of the email's form, without anything that's made up.
    private String letter() {
        boolean isMadeUp = Stream.of(PracticeOffer.values())
                .map(offer -> offer.setup(0))
                .anyMatch(offer -> offer.company().equals(setup().company())
                        && offer.opening().total().equals(setup().opening().total()));
        if (isMadeUp) {
            return "/counter-offer";
        }
        var fields = new TreeMap<>(NegotiationOfferForm.of(setup()).values());
        if (setup().rival().filter(EXAMPLE_RIVALS::contains).isPresent()) {
            fields.keySet().removeIf(name -> name.startsWith("rival"));
        }
        return FormParams.address("/counter-offer", fields);
    }

    /// The candidate's share of what the company would have added to its first offer.
    public int percent() {
        long gained = practice.state().end() == NegotiationState.End.WALKED
                ? 0
                : analysis.gained().cents();
        return gained <= 0
                ? 0
                : Math.max(1, (int) (100 * gained / (gained + analysis.missed().cents())));
    }

    public List<Said> moves() {
        return analysis.rows().stream().map(this::said).toList();
    }

    /// Walking away is right only if the candidate has something better than the company's limit.
    private List<String> walked() {
        Money most = practice.most().average();
        return List.of(
                "You walked away.",
                setup().alternative()
                        .map(other -> other.compareTo(most) >= 0
                                ? "They couldn’t have beaten your " + setup().words(other) + " a year."
                                : "They could have beaten your %s with %s a year."
                                        .formatted(setup().words(other), setup().words(most)))
                        .orElse("They could have paid " + setup().words(most) + " a year."));
    }

    private static String share(int percent) {
        return "You got " + (percent == 0 ? "none" : percent == 100 ? "all" : percent + "%") + " of the possible raise";
    }

    /// What the requests cost besides money; empty if that's not worth a sentence.
    private String goodwill() {
        long repeats = analysis.rows().stream()
                .filter(NegotiationDebrief.Row::isRepeat)
                .count();
        String asked = "You asked for more " + times(analysis.requests());
        if (repeats > 0) {
            return asked + ", including " + times(repeats) + " after a no. That costs goodwill with your future team.";
        }
        if (!analysis.isGoodClose()) {
            return "";
        }
        return analysis.missed().cents() == 0
                ? "There was nothing more to get."
                : asked + ". Each request costs some goodwill, so the last " + setup().words(analysis.missed())
                        + " over four years wasn’t worth another.";
    }

    private static String times(long count) {
        return count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    /// The move that cost the most, or else the first one that asked again after a no.
    private Optional<DebriefView.Weakest> weakest() {
        return analysis.rows().stream()
                .filter(NegotiationDebrief.Row::isMistake)
                .max(Comparator.comparing(NegotiationDebrief.Row::missed))
                .or(() -> analysis.rows().stream()
                        .filter(NegotiationDebrief.Row::isRepeat)
                        .findFirst())
                .map(row -> new DebriefView.Weakest(
                        NegotiationState.dayName(row.day()),
                        "You said, “" + row.said() + "”",
                        row.gained().cents() < 0 || !row.isMistake()
                                ? row.note()
                                : "That cost you " + setup().words(row.missed()) + "."));
    }

    private List<String> headline(boolean lost) {
        if (lost) {
            return List.of("You lost the offer.");
        }
        if (analysis.isGoodClose()) {
            return List.of("You got " + setup().words(analysis.gained()) + " more.", "That was a good close.");
        }
        return List.of(
                analysis.gained().cents() == 0
                        ? "You took the first offer."
                        : "You got " + setup().words(analysis.gained()) + " more.",
                analysis.missed().cents() == 0
                        ? "There was nothing more to get."
                        : "You left " + setup().words(analysis.missed()) + " on the table.");
    }

    /// One row per pay component that the company would have raised, and one for the whole offer.
    private List<ScoreRow> rows() {
        return Stream.concat(
                        Stream.of(PayComponent.values())
                                .filter(part -> room(practice.setup().opening(), practice.most(), part) > 0)
                                .map(part -> row(part)),
                        Stream.concat(Stream.of(average()), perks().stream()))
                .toList();
    }

    private Optional<ScoreRow> perks() {
        String perks = practice.perks().stream().map(Perk::words).collect(Collectors.joining(", "));
        return perks.isEmpty()
                ? Optional.empty()
                : Optional.of(new ScoreRow("Perks", 0, 0, "", HumanFormat.capitalize(perks) + "."));
    }

    private ScoreRow row(PayComponent part) {
        OfferTerms opening = setup().opening();
        OfferTerms most = practice.most();
        OfferTerms reached = practice.state().table();
        long gained = room(opening, reached, part);
        long room = room(opening, most, part);
        String from = opening.get(part).cents() == 0
                ? "The first offer had none. "
                : "Up from " + setup().words(opening.get(part)) + ". ";
        String amount = reached.get(part).cents() == 0 ? "None" : setup().words(reached.get(part));
        String limit =
                gained >= room ? "That was their limit." : "Their limit was " + setup().words(most.get(part)) + ".";
        return new ScoreRow(name(part), filledBoxes(gained, room), BOXES, amount, gained > 0 ? from + limit : limit);
    }

    /// Only the limit fills every box, and any gain fills one.
    private static int filledBoxes(long gained, long room) {
        if (gained >= room) {
            return BOXES;
        }
        return gained <= 0 ? 0 : Math.clamp(Math.round((double) BOXES * gained / room), 1, BOXES - 1);
    }

    private static long room(OfferTerms from, OfferTerms to, PayComponent part) {
        return to.total(part).minus(from.total(part)).cents();
    }

    private static String name(PayComponent part) {
        return switch (part) {
            case BASE -> "Base";
            case STOCK -> "Stock";
            case SIGN_ON -> "Sign-on";
        };
    }

    private Said said(NegotiationDebrief.Row row) {
        long gained = row.gained().cents();
        return new Said(
                NegotiationState.dayName(row.day()).substring(0, 3),
                row.said(),
                row.note(),
                (gained < 0 ? "Lost " : "Gained ") + setup().words(new Money(Math.abs(gained))) + ".",
                Long.signum(gained),
                // Missed gains don't matter once the offer is lost.
                gained < 0 || !row.isMistake() ? "" : "Missed " + setup().words(row.missed()) + ".");
    }

    private ScoreRow average() {
        Money average = practice.state().table().average();
        Money first = setup().opening().average();
        return new ScoreRow(
                "Yearly average",
                0,
                0,
                setup().words(average),
                (average.equals(first) ? "" : "Up from " + setup().words(first) + ". ")
                        + setup().rival().map(rival -> beside(rival, average)).orElse(""));
    }

    private String beside(NegotiationSetup.Rival rival, Money average) {
        long gap = rival.average().minus(average).cents();
        return gap == 0
                ? "That matches " + rival.company() + "."
                : "That’s %s %s than %s."
                        .formatted(setup().words(new Money(Math.abs(gap))), gap > 0 ? "less" : "more", rival.company());
    }
}
