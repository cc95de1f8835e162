package onsite.incident.drill;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.text.ErrorText;

/// An operator action on the shop, such as a rollback. [#words] and [#parse] are inverses, so store the text form.
///
/// @param target the argument that [ActionType#target] requires; empty if there is none
/// @param value for [ActionType#SET]; otherwise 0
public record OperatorAction(ActionType verb, String target, int value) {
    private static final int CHARACTERS_MAX = 2_000;
    private static final Pattern SET = Pattern.compile("(.+?) (?:of|in|on|for) (\\S+) to (\\S+?) ?(?:ms|mb)?");
    private static final Pattern SWITCH = Pattern.compile("(?:switch|turn) (.+?) (on|off)(?: in \\S+)?");
    private static final Pattern QUERY = Pattern.compile("(?is)(select|explain)\\b.*");

    /// @throws IllegalArgumentException with a message for the user
    public OperatorAction {
        switch (verb.target()) {
            case NONE -> require(target.isEmpty(), "Nothing follows “" + verb.words() + "”.");
            case SERVICE, SWITCH, JOB -> requireChoice(verb.target(), target);
            case SERVICE_OR_SERVER -> {
                var _ = ShopService.of(target);
            }
            case SERVER ->
                require(!ShopService.of(target).id().equals(target), "Name one server, such as " + target + "-1.");
            case SETTING -> requireSetting(target, value);
            case CLIENT ->
                require(
                        target.matches("\\d{1,3}(\\.\\d{1,3}){3}"),
                        "Name the client by its address, such as 198.51.100.7.");
            case PATH -> require(target.matches("/[\\w/-]{0,80}"), "Name a page by its path, such as /categories/1.");
            case SQL ->
                require(
                        !target.isBlank() && target.length() <= CHARACTERS_MAX,
                        "Write one SQL statement of at most 2,000 characters.");
        }
    }

    public OperatorAction(ActionType verb, String target) {
        this(verb, target, 0);
    }

    private static void require(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException(sentence);
        }
    }

    private static void requireChoice(ActionType.Target kind, String target) {
        if (!kind.choices().contains(target)) {
            throw DrillValueParser.unknown(target, kind.id(), kind.choices());
        }
    }

    private static void requireSetting(String target, int value) {
        String[] parts = target.split(" of ", -1);
        require(parts.length == 2, "Name a setting and its service, such as threads of orders.");
        ShopSetting setting = DrillValueParser.parse(ShopSetting.class, parts[0], "setting");
        Set<ShopService> services = setting.defaults().keySet();
        require(
                services.contains(ShopService.of(parts[1])),
                "You can set %s only for %s."
                        .formatted(
                                parts[0],
                                ErrorText.either(
                                        services.stream().map(ShopService::id).toList())));
        require(
                value >= setting.least() && value <= setting.most(),
                "Set %s to a number from %d to %d.".formatted(parts[0], setting.least(), setting.most()));
    }

    /// Like [#parse], but empty if the words aren't an action.
    public static Optional<OperatorAction> tryParse(String words) {
        try {
            return Optional.of(parse(words));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Parses a command such as `roll back orders` or `set timeout of payments to 3000`.
    ///
    /// @throws IllegalArgumentException with a message for the user
    public static OperatorAction parse(String typed) {
        String[] first = typed.strip().split("\\s+", 2);
        if (first[0].matches("(?i)run|sql")) {
            return new OperatorAction(ActionType.RUN, first.length == 1 ? "" : first[1].replaceFirst(";\\z", ""));
        }
        require(typed.length() <= CHARACTERS_MAX, "That's too long for an action.");
        String text = usualWording(typed);
        ActionType verb = Stream.of(ActionType.values())
                .filter(each -> (text + " ").startsWith(each.words() + " "))
                .max(Comparator.comparingInt(each -> each.words().length()))
                .orElseThrow(() -> DrillValueParser.unknown(
                        text,
                        "verb",
                        Stream.of(ActionType.values()).map(ActionType::words).toList()));
        String rest = text.substring(verb.words().length()).strip();
        if (verb != ActionType.SET) {
            return new OperatorAction(
                    verb, rest.replaceFirst(" in catalog$", "").replace(' ', '-'));
        }
        Matcher set = SET.matcher(rest);
        require(
                set.matches() && set.group(3).matches("\\d{1,9}"),
                "Name a setting, a service and a whole number, such as “set threads of orders to 32”.");
        return new OperatorAction(
                verb, set.group(1).replace(' ', '-') + " of " + set.group(2), Integer.parseInt(set.group(3)));
    }

    private static String usualWording(String typed) {
        String text = typed.strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("\\s+", " ")
                .replaceAll("\\b(catalog|orders|payments|mailer) (\\d)\\b", "$1-$2")
                .replaceFirst("^rollback\\b", "roll back")
                .replaceFirst("^turn (on|off)\\b", "switch $1")
                .replaceFirst("^take (\\S+) out$", "take out $1")
                .replaceFirst("^put (\\S+) back$", "put back $1")
                .replaceFirst("^add (a )?server( to)?\\b", "add a server to")
                .replaceFirst("^stop (?!the\\b|limiting\\b)", "stop the ")
                .replaceFirst("^(send )?refunds?( .*)?$", ActionType.REFUND.words())
                .replaceFirst("^install (the )?(new |renewed )?certificate$", ActionType.INSTALL_CERTIFICATE.words());
        Matcher toggle = SWITCH.matcher(text);
        return toggle.matches() ? "switch " + toggle.group(2) + " " + toggle.group(1) : text;
    }

    public String words() {
        return (verb.words() + " " + target + (verb == ActionType.SET ? " to " + value : "")).strip();
    }

    /// Returns the setting that a [ActionType#SET] action changes.
    public ShopSetting setting() {
        return DrillValueParser.parse(ShopSetting.class, target.substring(0, target.indexOf(' ')), "setting");
    }

    /// Returns the target service or server, if the verb has one.
    public String place() {
        return target.substring(target.lastIndexOf(' ') + 1);
    }

    /// Whether it's read-only, like a `SELECT`.
    public boolean changesNothing() {
        return verb == ActionType.RUN && QUERY.matcher(target).matches();
    }

    /// Whether it touches anything that a journey depends on. If not, it gets neither credit nor blame for it.
    public boolean reaches(UserJourney journey) {
        return switch (verb) {
            case ROLL_BACK, DEPLOY, RESTART, ADD_SERVER, TAKE_OUT, PUT_BACK, SET ->
                ShopService.of(place()).serves(journey);
            case SWITCH_OFF, SWITCH_ON ->
                target.equals(FeatureFlag.SALE.id())
                        || (target.equals(FeatureFlag.VERIFICATION.id()) ? ShopService.PAYMENTS : ShopService.CATALOG)
                                .serves(journey);
            case SET_ASIDE, EMPTY_QUEUE -> ShopService.MAILER.serves(journey);
            case INSTALL_CERTIFICATE -> ShopService.PAYMENTS.serves(journey);
            case POINT_MONITOR -> journey == UserJourney.CHECK;
            case REFUND -> false;
            case LIMIT, STOP_LIMITING, STOP_JOB, RUN -> true;
        };
    }

    /// Returns the collateral damage that it does in any drill, even though no request fails.
    public Optional<String> damage() {
        if (verb == ActionType.EMPTY_QUEUE) {
            return Optional.of("The confirmations that were waiting are lost for good.");
        }
        return verb == ActionType.SWITCH_OFF && target.equals(FeatureFlag.VERIFICATION.id())
                ? Optional.of("Payments now sends card numbers to anybody who claims to be the bank.")
                : Optional.empty();
    }

    /// Returns a key for the state that it changes. Of two actions with the same key, the later one wins.
    String subject() {
        return switch (verb) {
            case ROLL_BACK, DEPLOY -> "release " + target;
            case TAKE_OUT, PUT_BACK, SET, SWITCH_OFF, SWITCH_ON, LIMIT, STOP_LIMITING -> target;
            case POINT_MONITOR -> verb.words();
            default -> words();
        };
    }
}
