package onsite.systemdesign.routes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.CycleResolver;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ServiceObjective;
import onsite.systemdesign.faults.CallsByRequestType;
import onsite.systemdesign.faults.RequestPathCheck;

/// A drawing while the [DrawingConventions] rewrite it, with their remarks.
final class InterpretedDrawing {
    private final DrawnArrows written;
    private final DesignInterview interview;
    private final ScaleParameters scale;
    private final Map<String, Double> rates;
    private final Set<String> remarks = new LinkedHashSet<>();
    private Architecture design;

    InterpretedDrawing(Architecture drawn, DrawnArrows written, DesignInterview interview, ScaleParameters scale) {
        this.written = written;
        design = drawn;
        this.interview = interview;
        this.scale = scale;
        rates = interview.rates(scale);
    }

    Architecture design() {
        return design;
    }

    DrawnArrows written() {
        return written;
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    Set<String> reads() {
        return requestTypes(false);
    }

    Set<String> writes() {
        return requestTypes(true);
    }

    private Set<String> requestTypes(boolean writes) {
        return interview.requests().stream()
                .filter(type -> type.writes() == writes)
                .map(RequestType::id)
                .collect(Collectors.toSet());
    }

    /// Seconds within which a write has to take effect.
    double freshness() {
        return interview
                .objectives()
                .of(ServiceObjective.Measure.FRESHNESS)
                .map(objective -> objective.limit(scale))
                .orElse(Double.POSITIVE_INFINITY);
    }

    Component part(String name) {
        return design.component(name);
    }

    Component callee(Call call) {
        return part(call.to());
    }

    /// Visits each part as it is by then.
    void forEachPart(Consumer<Component> convention) {
        design.components().keySet().forEach(name -> convention.accept(part(name)));
    }

    /// The request types that reach a part.
    Set<String> arriving(Component part) {
        Architecture acyclic = CycleResolver.resolve(design);
        return rates.keySet().stream()
                .filter(type -> OfferedLoad.of(acyclic, type).rate(part.name()) > 0)
                .collect(Collectors.toSet());
    }

    boolean isWritten(String name) {
        return !Collections.disjoint(arriving(part(name)), writes());
    }

    void change(Architecture changed) {
        design = changed;
    }

    /// Replaces a part, unless the drawing would then miss a requirement. Cycles have to be resolved.
    boolean changeIfHarmless(Component changed) {
        if (!unmet(design).containsAll(unmet(design.with(changed)))) {
            return false;
        }
        design = design.with(changed);
        return true;
    }

    /// The requirements that have no path in a version of the drawing.
    List<RequestPathRequirement> unmet(Architecture version) {
        Architecture split = CallsByRequestType.split(version, rates);
        List<RequestPathRequirement> unmet = new ArrayList<>();
        for (int i = 0; i < interview.requests().size(); i++) {
            for (RequestPathRequirement need : interview.requests().get(i).needs()) {
                if (!new RequestPathCheck(split, split.requests().get(i), need).isMet()) {
                    unmet.add(need);
                }
            }
        }
        return unmet;
    }

    void say(String sentence) {
        remarks.add(sentence);
    }

    /// @param template with `%s` for each part
    void remark(String template, Component... parts) {
        say(sentence(template, parts));
    }

    void retract(String template, Component... parts) {
        remarks.remove(sentence(template, parts));
    }

    private static String sentence(String template, Component... parts) {
        return template.formatted(
                Stream.of(parts).map(part -> MetricFormat.label(part.name())).toArray());
    }
}
