package onsite.systemdesign.routes;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.faults.CandidateDesign;

/// A question about a setting that the drawing and the words leave open, and that changes a result. No answer is
/// preselected.
///
/// @param choices the wordings by their values; empty if the answer is a number
public record OpenQuestion(Decision.Subject subject, String ask, SequencedMap<String, String> choices) {
    public String id() {
        return subject.id();
    }

    /// The question that a decision answers, to correct it.
    public static OpenQuestion about(Decision.Subject subject, UnderstoodDesign design) {
        String part = MetricFormat.label(subject.part());
        String caller = MetricFormat.label(subject.caller());
        var choices = new LinkedHashMap<String, String>();
        String ask = switch (subject.name()) {
            case KIND -> "What is %s?".formatted(part);
            case MACHINES ->
                "How many machines would you run for %s, counting spares and replicas? %s"
                        .formatted(part, design.design().assumptions(subject.part()));
            case HEADROOM ->
                "How many times its peak load should %s be able to take without warning? You pay for the spare capacity."
                        .formatted(part);
            case TIMEOUT -> "How many milliseconds does %s wait for %s before it gives up?".formatted(caller, part);
            case PERIOD -> "How many seconds pass between the times that %s goes to %s?".formatted(caller, part);
            case PERCENT -> "For what percentage of requests does %s go straight to %s?".formatted(caller, part);
            case SOURCE -> {
                stores(design, subject, kind -> kind == ComponentKind.DATABASE)
                        .forEach(name -> choices.put(name, "It copies " + MetricFormat.label(name)));
                yield "Where does %s get its data?".formatted(part);
            }
            case BEFORE_REPLY -> {
                choices.put("true", "After " + part + " has it");
                choices.put("false", "Before that");
                yield "Does the caller get its answer before or after %s has the data?".formatted(part);
            }
            case ON_FAILURE -> {
                choices.put(Decision.FAIL, "The request fails");
                choices.put(Decision.SKIP, "It carries on without it");
                stores(
                                design,
                                subject,
                                kind -> kind.isDurable() || kind == ComponentKind.CACHE || kind == ComponentKind.MEMORY)
                        .forEach(name -> choices.put(Decision.FALLBACK + name, "It uses " + MetricFormat.label(name)));
                yield "What does %s do if %s doesn't answer?".formatted(caller, part);
            }
            case RETRIES -> yesOrNo(choices, "Does %s retry its calls to %s?".formatted(caller, part));
            case KEY -> {
                choices.put("true", "It's recognized as the same call");
                choices.put("false", "It's a new call");
                yield "When %s retries a call to %s, is that a new call, or is it recognized as the same one?"
                        .formatted(caller, part);
            }
            case BATCHED -> {
                choices.put("false", "Once for each request");
                choices.put("true", "In batches");
                yield "Does %s call %s once for each request, or in batches?".formatted(caller, part);
            }
        };
        return new OpenQuestion(subject, ask, choices);
    }

    private static String yesOrNo(Map<String, String> choices, String ask) {
        choices.put("true", "Yes");
        choices.put("false", "No");
        return ask;
    }

    private static Stream<String> stores(
            UnderstoodDesign design, Decision.Subject subject, Predicate<ComponentKind> wanted) {
        return design.parts().stream()
                .filter(name -> !name.equals(subject.part()) && !name.equals(subject.caller()))
                .filter(name -> wanted.test(
                        CandidateDesign.kind(design.design().architecture().component(name))));
    }

    /// Empty if the value doesn't answer it.
    public Optional<Decision> answer(String value, Evidence evidence, UnderstoodDesign design) {
        return Decision.checked(subject, value, evidence, design.parts());
    }
}
