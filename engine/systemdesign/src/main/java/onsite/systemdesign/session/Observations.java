package onsite.systemdesign.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.systemdesign.DeepDiveQuestion;

/// The estimates, predictions and descriptions of one interview.
public final class Observations {
    /// The estimates that came from a message.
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

    void forgetEstimate(String id) {
        estimates.remove(id);
    }

    public Optional<Observation.Estimate> estimate(String id) {
        return Optional.ofNullable(estimates.get(id));
    }

    /// The values by measure.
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
