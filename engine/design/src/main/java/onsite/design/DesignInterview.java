package onsite.design;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.simulation.design.Architecture;

/// What an interviewer prepared for one system design question.
///
/// Texts contain names in braces, such as `{people}`, which [Scale#fill] replaces.
///
/// @param opening the interviewer's first words
/// @param system the running system to break afterward
/// @param varies the values of the scale that are new in each interview
/// @param requests what the design gets; the first kind is the one that reads most
/// @param counted the ids of the estimates that earn a point each
/// @param api what a good API has, for the debrief
/// @param data what a good data model has
/// @param tradeOffs what a strong candidate says in the end
public record DesignInterview(
        Slug slug,
        String title,
        String problem,
        String opening,
        int minutes,
        Optional<Slug> system,
        Map<Level, Scale> scale,
        List<String> varies,
        List<RequestType> requests,
        Speeds speeds,
        List<Fact> facts,
        List<Estimate> estimates,
        List<String> counted,
        Goals objectives,
        List<Walkthrough.Question> walkthrough,
        List<DeepDive> deepDives,
        List<String> api,
        List<String> data,
        List<String> tradeOffs,
        Sample reference,
        List<Sample> flawed) {

    /// An architecture that comes with the interview.
    ///
    /// @param fails the deep dive that it doesn't survive; empty for the reference
    public record Sample(String text, Architecture architecture, Optional<String> fails) {}

    public DesignInterview {
        scale = Map.copyOf(scale);
        facts = List.copyOf(facts);
        estimates = List.copyOf(estimates);
        walkthrough = List.copyOf(walkthrough);
        deepDives = List.copyOf(deepDives);
        varies = List.copyOf(varies);
        requests = List.copyOf(requests);
        counted = List.copyOf(counted);
        tradeOffs = List.copyOf(tradeOffs);
        api = List.copyOf(api);
        data = List.copyOf(data);
        flawed = List.copyOf(flawed);
    }

    public Scale scale(Level level) {
        return Optional.ofNullable(scale.get(level)).orElseThrow();
    }

    /// What the interviewer of a level knows.
    public List<Fact> facts(Level level) {
        return facts.stream().filter(fact -> fact.levels().contains(level)).toList();
    }

    public List<DeepDive> deepDives(Level level) {
        List<DeepDive> faults = faults();
        return deepDives.stream()
                .filter(dive -> dive.levels().contains(level) || faults.contains(dive))
                .toList();
    }

    public Optional<DeepDive> dive(String id) {
        return deepDives.stream().filter(dive -> dive.id().equals(id)).findFirst();
    }

    /// The deep dives that earn points, at every level: those that a flawed design fails.
    public List<DeepDive> faults() {
        return flawed.stream()
                .flatMap(each -> each.fails().flatMap(this::dive).stream())
                .toList();
    }

    /// Whether an estimate earns a point. The others are steps on the way.
    public boolean counts(Estimate estimate) {
        return counted.contains(estimate.id());
    }

    public List<Need> needs() {
        return requests.stream().flatMap(each -> each.needs().stream()).toList();
    }

    /// Requests per second at peak, by their kind.
    public Map<String, Double> rates(Scale numbers) {
        var rates = new LinkedHashMap<String, Double>();
        requests.forEach(each -> rates.put(each.id(), value(each.rate(), numbers)));
        return rates;
    }

    /// Requests per second at peak.
    public double load(Scale numbers) {
        return rates(numbers).values().stream().mapToDouble(rate -> rate).sum();
    }

    /// @param formula of the scale's values and the estimates
    double value(String formula, Scale numbers) {
        Map<String, Quantity> names = numbers.names();
        estimates.forEach(each -> names.put(each.id(), each.calculated(each.formula(), names)));
        return Calculator.calculate(formula, names).standard();
    }
}
