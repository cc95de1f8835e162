package onsite.systemdesign.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.interviewer.Observation;
import onsite.systemdesign.DeepDiveQuestion;

/// The estimates, predictions and descriptions that the interviewer has noted in one interview.
public final class Observations {
    /// The estimates that came from a message, whether they count yet or not.
    private final Map<String, Observation.Estimate> estimates = new LinkedHashMap<>();

    private final Map<List<String>, Observation.Prediction> predictions = new LinkedHashMap<>();
    private final Map<String, Observation.Description> descriptions = new LinkedHashMap<>();

    void add(Observation.Estimate estimate) {
        estimates.put(estimate.id(), estimate);
    }

    void add(Observation.Prediction prediction) {
        predictions.put(List.of(prediction.dive(), prediction.measure()), prediction);
    }

    void add(Observation.Description description) {
        descriptions.put(description.topic(), description);
    }

    void dismiss(String id) {
        estimates.remove(id);
        descriptions.remove(id);
    }

    /// @return the estimates that count from now on
    List<Observation.Estimate> confirm() {
        List<Observation.Estimate> confirmed = proposedEstimates();
        confirmed.forEach(each -> add(new Observation.Estimate(
                each.id(), each.calculation(), each.evidence().confirmed())));
        predictions.replaceAll((_, each) -> new Observation.Prediction(
                each.dive(), each.measure(), each.value(), each.evidence().confirmed()));
        descriptions.replaceAll((_, each) -> new Observation.Description(
                each.topic(), each.summary(), each.evidence().confirmed()));
        return confirmed;
    }

    public Optional<Observation.Estimate> estimate(String id) {
        return Optional.ofNullable(estimates.get(id));
    }

    public List<Observation.Estimate> proposedEstimates() {
        return estimates.values().stream()
                .filter(each -> !each.evidence().counts())
                .toList();
    }

    /// The values by measure, including those that are only proposed: running the simulation confirms them.
    public Map<String, String> predicted(DeepDiveQuestion dive) {
        return predictions.values().stream()
                .filter(each -> each.dive().equals(dive.id()))
                .collect(Collectors.toMap(Observation.Prediction::measure, Observation.Prediction::value));
    }

    public Optional<Observation.Description> description(String topic) {
        return Optional.ofNullable(descriptions.get(topic));
    }

    /// Whether a question about this topic would be asked twice.
    boolean isDescribed(String topic) {
        return description(topic).filter(each -> each.evidence().counts()).isPresent();
    }
}
