package onsite.app.career.offers;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.html.Form;
import onsite.career.offer.Offer;
import onsite.career.typed.ParseResult;
import onsite.career.typed.ParseResult.Choice;
import onsite.exercise.text.HumanFormat;

/// The offer form. It's validated by converting it to the downloadable YAML file, one line per field, so an error's
/// line number identifies its field.
public final class OfferForm extends Form {
    /// The field name that [Form#complaint] uses for form-level errors.
    public static final String WHOLE = "";

    static final int CHARACTERS_MAX = 200;

    private static final String PAY = """
            company: <company>
            level: <level>
            currency: <currency>
            base: <base>
            bonusPercent: <bonus>
            signOn:
              - <sign-on-1>
              - <sign-on-2>
            benefitsPerYear: <benefits>
            equity:
              renews: <renews>
              grants:
                -
                  value: <stock>
                  shares: <shares>
                  price: <price>
                  schedule: [<schedule>]
                  cliffMonths: <cliff>
                  frequency: <frequency>
            """;

    /// Enough for ten years. Pay doesn't count what vests later.
    private static final String REFRESHERS = IntStream.rangeClosed(1, 9)
            .mapToObj(year -> "    - {afterMonths: " + 12 * year + ", value: <refresher>}\n")
            .collect(Collectors.joining());

    private static final String OPTIONS = """
            options:
              shares: <options>
              strike: <strike>
              preferredPrice: <preferred-price>
              fullyDilutedShares: <all-shares>
              preferredShares: <preferred-shares>
              preferences: <preferences>
              participating: <participating>
              cap: <cap>
              dilution: [<dilution>]
              exits: [<exits>]
              vestingYears: <option-years>
              cliffMonths: <option-cliff>
            """;

    private static final Pattern FIELD = Pattern.compile("<([a-z0-9-]+)>");
    private static final List<String> FILE =
            (PAY + REFRESHERS + OPTIONS).lines().toList();
    static final List<String> FIELDS = fields(String.join("\n", FILE));

    private static final String NUMBER = "[0-9]+(\\.[0-9]+)?[KMBkmb%]?";

    /// The commas in 250,000,000 and 1,5B don't separate anything.
    private static final String BETWEEN_EXITS =
            ";|(?<![0-9]),|,(?![0-9])|,(?=[0-9]{4})|(?<=[KMBkmb] [0-9.]{1,5}),(?=[0-9.]+[KMBkmb])";

    private static final Pattern EXIT =
            Pattern.compile("(.*?[0-9].*?)(?: at| with|:| =)? \\(?([0-9.,]+ ?%|100|[0-9]{1,2}(?:\\.[0-9]+)?)\\)?");

    private final List<String> lines = new ArrayList<>();
    private final List<String> fieldOfLine = new ArrayList<>();
    private final Optional<Offer> offer;

    OfferForm(Map<String, String> fields) {
        super(fields);
        write(new HashMap<>(fields));
        checkRounds();
        var values = new OfferValueParser(yaml(), OfferValueParser.Source.FORM);
        offer = lines.isEmpty()
                ? Optional.empty()
                : OfferFile.read(yaml(), values, (line, sentence) -> complain(line, sentence, values));
        require("company", "Enter the name of the company.");
        require("base", "Enter the base salary per year.");
        if (has("shares") || has("price")) {
            if (!has("stock")) {
                require("shares", "Enter the number of shares.");
                require("price", "Enter the price of one share.");
            }
        } else if (hasGrant()) {
            require("stock", "Enter the value of the grant, or its shares and the price of one.");
        }
        if (has("refresher") && value("renews").equals("true")) {
            complain("renews", "A refresher replaces the renewal. Clear the refresher, or choose another answer here.");
        }
        if (hasOptions()) {
            require("options", "Enter how many options you get.");
            require("strike", "Enter the strike price.");
            require("all-shares", "Enter the company's total number of shares.");
        }
    }

    static OfferForm stored(Map<String, String> fields) {
        return new OfferForm(fields);
    }

    private static List<String> fields(String file) {
        return FIELD.matcher(file)
                .results()
                .map(field -> field.group(1))
                .distinct()
                .toList();
    }

    private boolean hasGrant() {
        return Stream.of("stock", "shares", "price", "schedule", "cliff").anyMatch(this::has);
    }

    /// Whether anything was typed about options.
    public boolean hasOptions() {
        return fields(OPTIONS).stream().anyMatch(this::has);
    }

    /// Empty if the fields describe no offer.
    Optional<Offer> saved() {
        return offer;
    }

    /// The first validation error, if any.
    Optional<String> doubt() {
        return FIELDS.stream()
                .map(this::complaint)
                .filter(each -> !each.isEmpty())
                .findFirst();
    }

    private void checkRounds() {
        String rounds = value("dilution");
        String comma = "(?<=[0-9]),(?=[0-9](?![0-9]))";
        if (Pattern.compile(comma).matcher(rounds).find()) {
            accept(
                    "dilution",
                    ParseResult.ask(
                            "Does the comma in " + rounds + " mark a decimal, or separate two funding rounds?",
                            Choice.of(rounds.replaceAll(comma, ".")),
                            Choice.of(rounds.replaceAll(comma, ", "))));
        }
    }

    /// The offer as a file.
    String yaml() {
        return String.join("\n", lines) + "\n";
    }

    /// Skips the file parser's "is missing" errors, because the form has its own messages for them.
    private void complain(int line, String sentence, OfferValueParser values) {
        String field = line == 0 ? WHOLE : fieldOfLine.get(line - 1);
        values.asked(sentence).ifPresent(asked -> ask(field, asked));
        if (!sentence.matches("(?s)\\w+ is missing: .*")) {
            complain(field, HumanFormat.capitalize(sentence) + ".");
        }
    }

    /// In a list, a suggested correction replaces only the ambiguous number.
    private void ask(String field, OfferValueParser.Asked asked) {
        Matcher number = Pattern.compile("(?<![0-9.])" + Pattern.quote(asked.about()) + "(?![0-9.%A-Za-z])")
                .matcher(value(field));
        List<Choice> choices = asked.question().choices().stream()
                .map(each -> new Choice(each.label(), number.replaceFirst(Matcher.quoteReplacement(each.text()))))
                .toList();
        accept(field, new ParseResult.Question<>(asked.question().sentence(), choices));
    }

    /// Writes the lines whose fields have a value, and the headings above them.
    private void write(Map<String, String> typed) {
        if (has("sign-on-2") && !has("sign-on-1")) {
            typed.put("sign-on-1", "0");
        }
        if (has("stock")) {
            typed.keySet().removeAll(List.of("shares", "price"));
        }
        if (!hasGrant()) {
            typed.keySet().removeAll(List.of("frequency", "renews"));
        }
        String field = WHOLE;
        int below = 0;
        for (String line : FILE.reversed()) {
            int indent = line.length() - line.stripLeading().length();
            Matcher place = FIELD.matcher(line);
            boolean isHeading = !place.find();
            field = isHeading ? field : place.group(1);
            String value = typed.getOrDefault(field, "");
            if (isHeading ? below > indent : !value.isEmpty()) {
                lines.addFirst(isHeading ? line : line.replace(place.group(), yaml(field, value)));
                fieldOfLine.addFirst(field);
                below = indent;
            }
        }
    }

    private static String yaml(String field, String typed) {
        return switch (field) {
            case "schedule", "dilution" ->
                list(
                        typed.replaceAll("\\h*(%|percent)", "%"),
                        // In 12,5/37,5/25/25, the commas start decimals.
                        field.equals("schedule")
                                        && typed.matches(".*[/;].*")
                                        && typed.matches(".*[0-9],[0-9]([^0-9].*)?")
                                ? "[\\h/;]+"
                                : "(?:[\\h/,;]|(?<=[0-9%])[-–])+",
                        OfferForm::quoted);
            case "exits" -> list(typed, BETWEEN_EXITS, OfferForm::exit);
            case "renews" -> typed.matches("true|false") ? typed : quoted(typed);
            default -> quoted(typed);
        };
    }

    private static String list(String typed, String separator, UnaryOperator<String> element) {
        return Stream.of(typed.split(separator))
                .filter(each -> !each.isBlank())
                .map(element)
                .collect(Collectors.joining(", "));
    }

    private static String exit(String typed) {
        Matcher parts = EXIT.matcher(typed.strip().replaceAll("\\h+", " "));
        return parts.matches()
                ? "{value: " + quoted(parts.group(1)) + ", percent: " + quoted(parts.group(2)) + "}"
                : "{value: " + quoted(typed.strip()) + ", percent: 0}";
    }

    private static String quoted(String text) {
        return text.matches(NUMBER) ? text : TextNode.valueOf(text).toString();
    }
}
