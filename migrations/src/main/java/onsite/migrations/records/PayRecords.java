package onsite.migrations.records;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.career.negotiation.NegotiationMove;
import onsite.career.negotiation.PayComponent;
import onsite.career.typed.InputParser;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParsedAmount;
import onsite.career.typed.ParsedBonus;
import onsite.exercise.KebabCaseEnum;
import onsite.migrations.json.Fields;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;

/// Converts offers, salary reports and practice calls, which are stored as they were typed. A number that's ambiguous
/// today is spelled out, so that it keeps the meaning that it had.
public final class PayRecords {
    private static final Currency DOLLARS = Currency.getInstance("USD");

    /// The example offers, before their names said so.
    private static final List<Map<String, String>> EXAMPLES = List.of(
            Map.of(
                    "company", "Amazon",
                    "level", "L6",
                    "base", "175K",
                    "bonus", "20",
                    "stock", "500K",
                    "schedule", "5/15/40/40",
                    "cliff", "12"),
            Map.of(
                    "company", "Google",
                    "level", "L5",
                    "base", "180K",
                    "bonus", "20",
                    "sign-on-1", "50K",
                    "stock", "280K",
                    "schedule", "25/25/25/25",
                    "frequency", "monthly"),
            Map.of(
                    "company", "Fernhill",
                    "base", "150K",
                    "options", "100,000",
                    "strike", "5",
                    "preferred-price", "5",
                    "all-shares", "100M",
                    "preferred-shares", "30M",
                    "preferences", "120M",
                    "exits", "250M 15%, 500M 10%, 1B 5%"));

    private interface AmountParser extends BiFunction<String, Optional<Currency>, ParseResult<ParsedAmount>> {}

    private PayRecords() {}

    public static void convert(Journal journal) {
        rewrite(journal, "offer", PayRecords::offer);
        rewrite(journal, "wishes", fields -> yearly(fields, "limit"));
        rewrite(journal, "data-point", fields -> yearly(fields, "total"));
        for (List<Journal.Entry> call : journal.sessions("negotiation").values()) {
            Currency currency =
                    Fields.of(call.getFirst()).map(PayRecords::callCurrency).orElse(DOLLARS);
            SessionEvents.convert(journal, call, fields -> callEvent(fields, currency));
        }
    }

    private static void rewrite(Journal journal, String kind, Consumer<Map<String, String>> change) {
        for (Journal.Entry entry : journal.entries(kind)) {
            Fields.of(entry)
                    .ifPresent(fields -> journal.rewrite(entry, body -> {
                        change.accept(fields);
                        body.set("fields", Json.write(fields));
                    }));
        }
    }

    private static void yearly(Map<String, String> fields, String name) {
        fields.computeIfPresent(
                name,
                (_, text) ->
                        InputParser.yearly(text, Optional.of(DOLLARS)).found().isPresent() ? text : oldMoney(text));
    }

    private static void offer(Map<String, String> fields) {
        Map<String, String> terms = new HashMap<>(fields);
        terms.remove("frequency", "quarterly"); // saving the form added this default
        terms.remove("renews");
        if (EXAMPLES.contains(terms)) {
            fields.put("company", fields.get("company") + " (example)");
        }
        Optional<Currency> known = InputParser.currency(fields.getOrDefault("currency", ""))
                .found()
                .or(() -> currencyOfBase(fields));
        fields.replaceAll((name, text) -> text.isBlank() ? text : offerField(name, text, known));
        known.ifPresent(currency -> keepCurrency(fields, currency));
    }

    /// A base that was spelled out no longer names its currency.
    private static void keepCurrency(Map<String, String> fields, Currency currency) {
        if (!currency.equals(DOLLARS) && currencyOfBase(fields).isEmpty()) {
            fields.put("currency", currency.getCurrencyCode());
        }
    }

    private static String offerField(String name, String text, Optional<Currency> known) {
        return switch (name) {
            case "base" -> salary(text, known);
            case "benefits" -> money(text, InputParser::yearly, known);
            case "sign-on-1", "sign-on-2", "stock", "refresher", "preferences" -> offerSum(text, known);
            case "price", "strike", "preferred-price" ->
                number(text, InputParser.price(text, known).then(price -> price.in(known.orElse(DOLLARS))), "");
            case "shares", "options", "all-shares", "preferred-shares", "option-years" ->
                wholeNumber(text, InputParser.count(text));
            case "cliff", "option-cliff" -> wholeNumber(text, InputParser.months(text));
            case "cap" -> number(text, InputParser.factor(text), "");
            case "bonus" -> offerBonus(text, known);
            case "schedule", "dilution" -> eachNumber(text, "(?<![0-9.])[0-9]+\\.[0-9]+%?", PayRecords::percent);
            case "exits" ->
                eachNumber(
                        eachNumber(text, "(?<![0-9.,])[0-9]+\\.[0-9]+%", PayRecords::percent),
                        "(?:^|(?<=; ?|, ))[0-9][0-9.,]*[KMBkmb]?(?= [0-9a-z(=]|$)",
                        value -> offerSum(value, known));
            default -> text;
        };
    }

    /// At first, a small grant or sign-on bonus wasn't questioned.
    private static String offerSum(String text, Optional<Currency> known) {
        return amount(text, InputParser::largeSum, known).isPresent()
                ? text
                : amount(text, InputParser::money, known)
                        .map(PayRecords::withCents)
                        .orElseGet(() -> oldMoney(text));
    }

    private static String eachNumber(String list, String number, UnaryOperator<String> convert) {
        return Pattern.compile(number)
                .matcher(list)
                .replaceAll(found -> Matcher.quoteReplacement(convert.apply(found.group())));
    }

    private static String percent(String text) {
        return number(text, InputParser.percent(text), "%");
    }

    private static String offerBonus(String text, Optional<Currency> known) {
        boolean isClear = InputParser.bonus(text, known)
                .found()
                .filter(bonus -> !(bonus instanceof ParsedBonus.Fixed fixed)
                        || fixed.amount().in(known.orElse(DOLLARS)).found().isPresent())
                .isPresent();
        return isClear
                ? text
                : OldNumbers.money(text)
                        .map(number -> number.longValue() >= 1000
                                ? known.orElse(DOLLARS) + " " + withCents(number)
                                : spelled(number) + "%")
                        .orElse(text);
    }

    private static Optional<Currency> currencyOfBase(Map<String, String> fields) {
        return InputParser.yearly(fields.getOrDefault("base", ""), Optional.empty())
                .found()
                .flatMap(ParsedAmount::currency);
    }

    private static Currency callCurrency(Map<String, String> fields) {
        return InputParser.currency(fields.getOrDefault("currency", ""))
                .found()
                .filter(chosen -> !chosen.equals(DOLLARS))
                .or(() -> currencyOfBase(fields))
                .orElse(DOLLARS);
    }

    /// These events had no name, and were known by their first field.
    private static Fields callEvent(Map<String, String> fields, Currency currency) {
        if (fields.containsKey("seed")) {
            callOffer(fields, currency);
            return Fields.event(fields, "").named("Begin").texts("seed").rest("offer");
        }
        if (fields.containsKey("say")) {
            NegotiationMove.Kind kind = KebabCaseEnum.of(NegotiationMove.Kind.class, fields.getOrDefault("say", ""))
                    .orElseThrow();
            boolean isSalary = kind.part().orElse(PayComponent.BASE) == PayComponent.BASE;
            Optional<Currency> known = Optional.of(currency);
            fields.computeIfPresent(
                    "amount", (_, text) -> isSalary ? salary(text, known) : money(text, InputParser::largeSum, known));
            return Fields.event(fields, "")
                    .named("Say")
                    .texts("say", "amount")
                    .optionalTexts("words", "allowed")
                    .rest("parts");
        }
        if (fields.containsKey("guess")) {
            return Fields.event(fields, "").named("Guess").texts("guess");
        }
        throw new IllegalArgumentException("an event of a call has no known field");
    }

    private static void callOffer(Map<String, String> fields, Currency currency) {
        Optional<Currency> known = Optional.of(currency);
        fields.computeIfPresent(
                "currency", (_, code) -> InputParser.currency(code).found().isPresent() ? code : "");
        fields.replaceAll((name, text) -> switch (name) {
            case "base", "rival-average", "current" -> salary(text, known);
            case "stock", "sign-on", "sign-on-2", "other" -> money(text, InputParser::largeSum, known);
            case "bonus" -> number(text, InputParser.bonus(text, known), "%");
            default -> text;
        });
        keepCurrency(fields, currency);
        // Before calls had a vesting period, a fixed bonus became a percentage of the base.
        Optional<BigDecimal> base = InputParser.salary(fields.getOrDefault("base", ""), known)
                .found()
                .map(ParsedAmount::number)
                .filter(number -> number.signum() > 0);
        if (fields.getOrDefault("stock-years", "").isEmpty()
                && base.isPresent()
                && InputParser.bonus(fields.getOrDefault("bonus", ""), known)
                                .found()
                                .orElse(null)
                        instanceof ParsedBonus.Fixed fixed) {
            fields.put(
                    "bonus",
                    spelled(fixed.amount().number().movePointRight(2).divide(base.get(), 2, RoundingMode.HALF_UP))
                            + "%");
        }
    }

    /// A tiny salary is only accepted with its period.
    private static String salary(String text, Optional<Currency> known) {
        if (amount(text, InputParser::salary, known).isPresent()) {
            return text;
        }
        return OldNumbers.money(text)
                .map(PayRecords::withCents)
                .map(old -> amount(old, InputParser::salary, known).isPresent() ? old : old + " a year")
                .orElse(text);
    }

    private static String money(String text, AmountParser parser, Optional<Currency> known) {
        return amount(text, parser, known).isPresent() ? text : oldMoney(text);
    }

    private static Optional<BigDecimal> amount(String text, AmountParser parser, Optional<Currency> known) {
        return parser.apply(text, known)
                .then(amount -> amount.in(known.orElse(DOLLARS)))
                .found();
    }

    private static String oldMoney(String text) {
        return OldNumbers.money(text).map(PayRecords::withCents).orElse(text);
    }

    /// With cents, a small amount can't be taken for thousands.
    private static String withCents(BigDecimal amount) {
        return amount.setScale(2, RoundingMode.HALF_EVEN).toPlainString();
    }

    private static String number(String text, ParseResult<?> today, String unit) {
        return today.found().isPresent()
                ? text
                : OldNumbers.number(text).map(number -> spelled(number) + unit).orElse(text);
    }

    private static String wholeNumber(String text, ParseResult<?> today) {
        return today.found().isPresent()
                ? text
                : OldNumbers.number(text)
                        .map(number -> number.toBigInteger().toString())
                        .orElse(text);
    }

    /// Three decimals could be taken for thousands.
    private static String spelled(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        return shortest.toPlainString() + (shortest.scale() == 3 ? "0" : "");
    }
}
