package onsite.app.incident;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.text.Words;
import onsite.incident.drill.Service;
import onsite.incident.drill.Setting;
import onsite.incident.drill.Switch;
import onsite.incident.drill.Verb;

/// An action type in the action form, with its possible targets. `act.jte` shows all of them.
public record Menu(String id, String label, List<Item> items) {

    /// @param words the action's text, up to the part that the user types
    /// @param label empty if there's nothing to choose
    /// @param asks the prompt for the typed part; may be empty
    /// @param would describes the effect
    public record Item(String words, String label, String asks, String would) {}

    static List<Menu> all(List<String> servers) {
        return Stream.of(Verb.values())
                .map(verb -> new Menu(verb.name().toLowerCase(Locale.ROOT), label(verb), items(verb, servers)))
                .toList();
    }

    /// The menus for a shop with its default servers.
    static List<Menu> usual() {
        return all(Stream.of(Service.values())
                .flatMap(service -> IntStream.rangeClosed(1, service.servers()).mapToObj(service::server))
                .toList());
    }

    private static String label(Verb verb) {
        return switch (verb) {
            case RUN -> "Run SQL";
            case LIMIT -> "Limit a client";
            case STOP_JOB -> "Stop a job";
            default -> Words.capital(verb.words());
        };
    }

    private static List<Item> items(Verb verb, List<String> servers) {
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
                Stream.of(Switch.values())
                        .map(it -> new Item(
                                verb.words() + " " + it.word(), it.word(), "", "When it's on: " + it.meaning()))
                        .toList();
            case SETTING -> Stream.of(Setting.values()).flatMap(Menu::settings).toList();
        };
    }

    private static Stream<Item> settings(Setting setting) {
        return setting.usual().keySet().stream()
                .map(service -> setting.word() + " of " + service.word())
                .map(name -> new Item(
                        "set " + name + " to", name, setting.least() + " to " + setting.most(), setting.meaning()));
    }

    private static List<Item> typed(Verb verb, String asks) {
        return List.of(new Item(verb.words(), "", asks, verb.meaning()));
    }

    private static List<Item> chosen(Verb verb, List<String> choices) {
        return choices.stream()
                .map(choice -> new Item(verb.words() + " " + choice, choice, "", verb.meaning()))
                .toList();
    }
}
