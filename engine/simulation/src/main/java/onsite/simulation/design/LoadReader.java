package onsite.simulation.design;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.YamlValue;

/// Parses the load and the objectives.
///
/// @param entry for kinds that don't have their own
/// @param usual the objective for kinds that don't have their own
record LoadReader(CallReader calls, Set<String> components, Optional<YamlValue> entry, Objective usual) {
    private static final String KEYS =
            "rate arrivals peak period burst users think entry objective " + CallReader.PATIENCE;
    private static final Pattern PERCENTILE = Pattern.compile("p([0-9]{2})\\.?([0-9]{0,3})");
    private static final int USERS_MAX = 500_000;

    Optional<RequestKind> read(String name, YamlValue value) {
        YamlMapping keys = YamlMapping.of(value, KEYS);
        Optional<YamlValue> first = keys.at("entry").or(() -> entry);
        if (first.isEmpty()) {
            value.mistake("entry is missing: write which component gets the requests first, such as"
                    + " entry: "
                    + components.stream().findFirst().orElse("api"));
        }
        Optional<LoadPattern> load = keys.has("users") ? closed(keys) : open(value, keys);
        RetryPolicy patience = calls.patience("", value, keys);
        Objective objective = keys.at("objective").map(LoadReader::objective).orElse(usual);
        return first.flatMap(word -> YamlMapping.known(word, components, "component"))
                .flatMap(at -> load.map(found -> new RequestKind(name, found, at, patience, objective)));
    }

    private static Optional<LoadPattern> closed(YamlMapping keys) {
        for (String key : List.of("rate", "arrivals", "peak", "period", "burst")) {
            keys.refuse(key, "users send the next request when they have an answer: remove users or " + key);
        }
        return keys.read("users", text -> UnitParser.whole(text, 1, USERS_MAX))
                .map(users -> new LoadPattern.Closed(
                        users, keys.read("think", new Distribution.Exponential(1), UnitParser::distribution)));
    }

    private static Optional<LoadPattern> open(YamlValue value, YamlMapping keys) {
        if (!keys.has("rate")) {
            value.mistake("rate is missing: write how many requests arrive: rate: 900/s");
        }
        if (keys.has("peak") != keys.has("period")) {
            value.mistake("a daily pattern needs both peak and period: peak: 3000/s, period: 24h");
        }
        boolean poisson = keys.read("arrivals", true, text -> switch (text) {
            case "poisson" -> true;
            case "constant" -> false;
            default ->
                throw new IllegalArgumentException(
                        "arrivals must be poisson or constant, not " + ErrorText.quoted(text));
        });
        Optional<LoadPattern.Wave> wave = keys.read("peak", UnitParser::rate)
                .flatMap(peak ->
                        keys.read("period", UnitParser::seconds).map(period -> new LoadPattern.Wave(peak, period)));
        Optional<LoadPattern.Burst> burst = keys.at("burst").flatMap(LoadReader::burst);
        return keys.read("rate", UnitParser::rate).map(rate -> new LoadPattern.Open(rate, poisson, wave, burst));
    }

    private static Optional<LoadPattern.Burst> burst(YamlValue value) {
        YamlMapping keys = YamlMapping.of(value, "rate every lasts");
        if (!keys.has("rate") || !keys.has("every") || !keys.has("lasts")) {
            value.mistake("write all of {rate: 5000/s, every: 60s, lasts: 5s}");
            return Optional.empty();
        }
        double every = keys.seconds("every", 1);
        double lasts = keys.seconds("lasts", 1);
        if (lasts >= every) {
            value.mistake("a burst must be shorter than the time from one to the next");
        }
        return keys.read("rate", UnitParser::rate).map(rate -> new LoadPattern.Burst(rate, every, lasts));
    }

    static Objective objective(YamlValue value) {
        var latency = new LinkedHashMap<Double, Double>();
        double errors = Objective.USUAL_ERRORS;
        double done = Double.POSITIVE_INFINITY;
        var keys = new YamlMapping(value.entries().orElse(Map.of()));
        for (String key : keys.values().keySet()) {
            var percentile = PERCENTILE.matcher(key);
            if (percentile.matches()) {
                latency.put(
                        Double.parseDouble(percentile.group(1) + "." + percentile.group(2) + "0"),
                        keys.seconds(key, 0));
            } else if (key.equals("errors")) {
                errors = keys.read(key, errors, UnitParser::share);
            } else if (key.equals("done")) {
                done = keys.seconds(key, done);
            } else if (!key.equals("twice") && !key.equals("unrecorded")) {
                keys.at(key)
                        .orElse(value)
                        .mistake(ErrorText.quoted(key)
                                + " can't be an objective: use p50, p99 and so on, errors,"
                                + " done, twice or unrecorded");
            }
        }
        return new Objective(
                latency,
                errors,
                done,
                keys.read("twice", 0.0, UnitParser::share),
                keys.read("unrecorded", 0.0, UnitParser::share));
    }
}
