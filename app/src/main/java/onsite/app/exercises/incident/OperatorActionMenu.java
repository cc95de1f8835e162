package onsite.app.exercises.incident;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.FeatureFlag;
import onsite.incident.drill.ShopSetting;

/// An action type in the action form, with its possible targets. `act.jte` shows all of them.
public record OperatorActionMenu(String id, String label, List<Item> items) {

    /// @param words the action's text, up to the part that the user types
    /// @param label empty if there's nothing to choose
    /// @param asks the prompt for the typed part; may be empty
    /// @param would describes the effect
    public record Item(String words, String label, String asks, String would) {}

    static List<OperatorActionMenu> all(List<String> servers) {
        return Stream.of(ActionType.values())
                .map(verb ->
                        new OperatorActionMenu(verb.name().toLowerCase(Locale.ROOT), label(verb), items(verb, servers)))
                .toList();
    }

    private static String label(ActionType verb) {
        return switch (verb) {
            case RUN -> "Run SQL";
            case LIMIT -> "Limit a client";
            case STOP_JOB -> "Stop a job";
            default -> HumanFormat.capitalize(verb.words());
        };
    }

    private static List<Item> items(ActionType verb, List<String> servers) {
        List<String> choices = verb.target().choices();
        return switch (verb.target()) {
            case NONE -> typed(verb, "");
            case CLIENT -> typed(verb, "IP address");
            case PATH -> typed(verb, "/path");
            case SQL -> typed(verb, "Statement");
            case SERVER -> chosen(verb, servers);
            case SERVICE_OR_SERVER ->
                chosen(verb, Stream.concat(choices.stream(), servers.stream()).toList());
            case SERVICE, JOB -> chosen(verb, choices);
            case SWITCH ->
                Stream.of(FeatureFlag.values())
                        .map(it -> new Item(verb.words() + " " + it.id(), it.id(), "", "When it's on: " + it.meaning()))
                        .toList();
            case SETTING ->
                Stream.of(ShopSetting.values())
                        .flatMap(OperatorActionMenu::settings)
                        .toList();
        };
    }

    private static Stream<Item> settings(ShopSetting setting) {
        return setting.defaults().keySet().stream()
                .map(service -> setting.id() + " of " + service.id())
                .map(name -> new Item(
                        "set " + name + " to", name, setting.least() + " to " + setting.most(), setting.meaning()));
    }

    private static List<Item> typed(ActionType verb, String asks) {
        return List.of(new Item(verb.words(), "", asks, verb.meaning()));
    }

    private static List<Item> chosen(ActionType verb, List<String> choices) {
        return choices.stream()
                .map(choice -> new Item(verb.words() + " " + choice, choice, "", verb.meaning()))
                .toList();
    }
}
