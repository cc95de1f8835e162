package onsite.systemdesign;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlValue;

/// Tells a reader what's specific to one system: a note for each criterion. Nobody sees them
/// during the interview.
///
/// @param context the system and its requirements, in a few sentences
/// @param api by criterion, like `data`
/// @param dives by the id of the deep dive, and then by criterion
public record DesignNotes(
        String context,
        Map<String, String> api,
        Map<String, String> data,
        Map<String, Map<String, String>> dives,
        List<Invariant> invariants) {
    private static final List<String> API = List.of("write", "read", "errors", "options", "choice");
    private static final List<String> DATA = List.of("record", "key", "writes", "lifetime");

    /// The only note that's written in sentences. The others are clauses.
    private static final String FIX = "fix";

    private static final List<String> DIVE = List.of("effect", FIX);

    /// The contents of `notes.yaml`.
    private record NotesFile(
            String context, YamlValue api, YamlValue data, YamlValue dives, List<Invariant> invariants) {}

    public DesignNotes {
        api = Map.copyOf(api);
        data = Map.copyOf(data);
        dives = Map.copyOf(dives);
        invariants = List.copyOf(invariants);
    }

    /// Reads `notes.yaml`, and reports each note that's missing or unknown.
    static Optional<DesignNotes> read(
            String text, List<DeepDiveQuestion> questions, List<RequestType> requests, ErrorSink mistakes) {
        List<String> ids = questions.stream().map(DeepDiveQuestion::id).toList();
        return new YamlBinder(mistakes)
                .key("api", "design-api")
                .key("data", "design-data")
                .key("dives", "design-dive")
                .defaultValue("invariants", List.of())
                .defaultValue("drawing", List.of())
                .read(text, NotesFile.class)
                .map(file -> {
                    file.invariants().forEach(each -> check(each, ids, requests, mistakes));
                    var dives = new HashMap<String, Map<String, String>>();
                    entries(file.dives(), ids).forEach((id, each) -> dives.put(id, notes(each, DIVE)));
                    return new DesignNotes(
                            file.context(), notes(file.api(), API), notes(file.data(), DATA), dives, file.invariants());
                });
    }

    private static void check(Invariant invariant, List<String> dives, List<RequestType> requests, ErrorSink mistakes) {
        invariant
                .dive()
                .filter(id -> !dives.contains(id))
                .ifPresent(id -> mistakes.at(
                        0, "there's no deep dive %s: write one of %s".formatted(id, String.join(", ", dives))));
        List<String> types = requests.stream().map(RequestType::id).toList();
        for (DrawingRule rule : invariant.drawing()) {
            if (!types.contains(rule.of())) {
                mistakes.at(0, "there's no request %s: write one of %s".formatted(rule.of(), String.join(", ", types)));
            }
            if (rule.check() == DrawingRule.Check.FULL_TIMEOUT && rule.seconds().isEmpty()) {
                mistakes.at(0, "full-timeout needs a time: write, for example, seconds: 10");
            }
        }
    }

    private static Map<String, String> notes(YamlValue mapping, List<String> criteria) {
        var notes = new HashMap<String, String>();
        entries(mapping, criteria)
                .forEach((id, value) -> value.text().ifPresent(note -> {
                    if (note.strip().endsWith(".") && !id.equals(FIX)) {
                        value.mistake(
                                "remove the period at the end of %s: write a clause, not a sentence".formatted(id));
                    }
                    notes.put(id, note.strip());
                }));
        return notes;
    }

    private static Map<String, YamlValue> entries(YamlValue mapping, List<String> needed) {
        Optional<Map<String, YamlValue>> entries = mapping.entries(needed);
        entries.ifPresent(found -> needed.stream()
                .filter(key -> !found.containsKey(key))
                .forEach(key -> mapping.mistake(key + " is missing: add a note for it")));
        return entries.orElse(Map.of());
    }

    /// General notes for a folder without `notes.yaml`, with its strong answers as examples.
    static DesignNotes derived(String problem, List<String> api, List<String> data, List<DeepDiveQuestion> questions) {
        var dives = new HashMap<String, Map<String, String>>();
        for (DeepDiveQuestion dive : questions) {
            dives.put(
                    dive.id(),
                    Map.of(
                            "effect",
                            "what happens in this situation, and why",
                            "fix",
                            "One sound answer: " + dive.strong()));
        }
        return new DesignNotes(
                problem,
                Map.of(
                        "write", "stores or changes something" + example("API", api),
                        "read", "serves the most common request" + example("API", api),
                        "errors", "a request is invalid, or asks for something that doesn't exist",
                        "options", "do everything that the problem asks for",
                        "choice", "why one of your calls works the way it does, and not another way"),
                Map.of(
                        "record", "the fields that the most common request needs" + example("model", data),
                        "key", "whatever the most common request looks up",
                        "writes", "keeps its most frequent write cheap",
                        "lifetime", "says when old data goes away, or why it stays"),
                dives,
                List.of());
    }

    private static String example(String what, List<String> lines) {
        return lines.isEmpty() ? "" : " (one sound %s: %s)".formatted(what, String.join("; ", lines));
    }
}
