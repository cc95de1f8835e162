package onsite.systemdesign.faults;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.design.RequestKind;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestPathRequirement.Timing;
import onsite.systemdesign.routes.LocalCopies;

/// Traces one request type through a design to check that it meets a [RequestPathRequirement].
public final class RequestPathCheck {
    private static final double NEARLY_ALL = 0.95;

    private final Architecture design;
    private final RequestKind request;
    private final RequestPathRequirement need;
    private final List<Set<ComponentKind>> path;
    private final boolean hitsEnd;
    private final Optional<OfferedLoad> readers;
    private final Map<Place, Double> shares = new HashMap<>();

    /// @param passed the number of path elements already passed
    /// @param queued whether calls may be asynchronous from here on
    private record Place(String component, int passed, boolean queued) {}

    /// @param design after [CallsByRequestType#split]
    public RequestPathCheck(Architecture design, RequestKind request, RequestPathRequirement need) {
        this(design, request, need, false);
    }

    /// @param hitsEnd whether a cache hit keeps the request from its destination, as for a write
    private RequestPathCheck(Architecture design, RequestKind request, RequestPathRequirement need, boolean hitsEnd) {
        this.design = design;
        this.request = request;
        this.need = need;
        this.hitsEnd = hitsEnd;
        path = need.path().stream().map(RequestPathRequirement::kinds).toList();
        readers = need.readBy().map(type -> OfferedLoad.of(design, type));
    }

    public boolean isMet() {
        return share(start()) >= NEARLY_ALL * need.share().orElse(1.0);
    }

    /// Returns the machine count of the components at the end of the path.
    int machines() {
        OfferedLoad load = OfferedLoad.of(design, request.name());
        return design.components().values().stream()
                .filter(each -> path.getLast().contains(CandidateDesign.kind(each)))
                .filter(each -> load.rate(each.name()) > 0
                        || shares.keySet().stream().anyMatch(at -> at.component.equals(each.name())))
                .mapToInt(Component::machines)
                .sum();
    }

    /// Rewrites the design to enforce the requirement: writes go through caches, and neither `required: false` nor
    /// an unrelated fallback can hide a failure.
    Architecture enforced(boolean writes) {
        if (!need.isVital() || !isMet()) {
            return design;
        }
        boolean through = writes && !new RequestPathCheck(design, request, need, true).isMet();
        return enforce(design, start(), through, false, new HashSet<>());
    }

    /// Whether the requirement is still met if every optional call fails.
    private boolean isMetByRequiredCalls() {
        return new RequestPathCheck(CandidateDesign.withoutOptionalCalls(design), request, need).isMet();
    }

    /// @param isBackground whether the client has stopped waiting, so that a failure loses work instead of the request
    private Architecture enforce(Architecture in, Place at, boolean through, boolean isBackground, Set<Place> seen) {
        Place here = entered(at);
        if (here.passed() == path.size() || !seen.add(at)) {
            return in;
        }
        Component component = in.component(at.component());
        List<Call> useful =
                component.allCalls().filter(call -> share(here, call) > 0).toList();
        boolean mayFail = (here.queued() && (!isBackground || isMetByRequiredCalls()))
                || need.timing() == Timing.OPTIONAL
                || useful.stream().anyMatch(call -> share(here, call) >= NEARLY_ALL && isHonest(here, call));
        Architecture changed = in.with(component.withCalls(call -> useful.contains(call)
                ? (mayFail ? call : honest(here, call)).withWrite(through || call.write())
                : call));
        for (Call call : useful) {
            if (!call.returns()) {
                changed = enforce(changed, next(here, call.to()), through, isBackground || !call.waits(), seen);
            }
        }
        return changed;
    }

    private boolean isHonest(Place here, Call call) {
        return honest(here, call).equals(call);
    }

    private Call honest(Place here, Call call) {
        Optional<String> fallback = call.patience()
                .fallback()
                .filter(to -> share(new Place(to, path.size() - 1, here.queued())) >= NEARLY_ALL);
        return call.with(call.patience().failing(fallback, true));
    }

    private Place start() {
        return new Place(request.entry(), 0, need.timing() == Timing.LATER);
    }

    private Place entered(Place at) {
        ComponentKind kind = CandidateDesign.kind(design.component(at.component()));
        boolean isUnread = at.passed() == path.size() - 1
                && readers.filter(load -> load.rate(at.component()) == 0).isPresent()
                && !isCopied(at.component());
        boolean passes = path.get(at.passed()).contains(kind) && !isUnread;
        return new Place(at.component(), at.passed() + (passes ? 1 : 0), at.queued());
    }

    /// Whether the readers use [LocalCopies] of it, which put no load on it.
    private boolean isCopied(String part) {
        return design.components().values().stream()
                .filter(each -> each.name().endsWith(LocalCopies.SUFFIX))
                .flatMap(Component::allCalls)
                .anyMatch(call -> call.to().equals(part)
                        && need.readBy().filter(call::isFor).isPresent());
    }

    private Place next(Place here, String to) {
        boolean isQueue = CandidateDesign.kind(design.component(to)) == ComponentKind.QUEUE;
        return new Place(to, here.passed(), here.queued() || isQueue && need.timing() == Timing.STORED);
    }

    /// Returns the fraction of requests arriving here that reach the end of the path.
    private double share(Place at) {
        Double known = shares.get(at);
        if (known != null) {
            return known;
        }
        Place here = entered(at);
        double share = 1;
        if (here.passed() < path.size()) {
            Component component = design.component(at.component());
            double hits =
                    hitsEnd && component.cache().orElse(null) instanceof CacheModel.Hits cache ? cache.share() : 0;
            share = any(Stream.of(share(here, component.calls()), (1 - hits) * share(here, component.misses())));
        }
        shares.put(at, share);
        return share;
    }

    private double share(Place here, List<CallStep> steps) {
        return any(steps.stream()
                .map(step -> step.calls().stream()
                        .mapToDouble(call -> share(here, call))
                        .sum()));
    }

    /// A call counts only if it's synchronous where required, and its timeout leaves time for a response.
    private double share(Place here, Call call) {
        Place next = next(here, call.to());
        boolean counts = call.isFor(request.name())
                && (call.waits() || next.queued())
                && call.patience().timeout()
                        >= 2 * design.component(call.to()).service().mean();
        if (!counts) {
            return 0;
        }
        if (call.returns()) {
            return entered(next).passed() == path.size() ? call.share() : 0;
        }
        return call.share() * share(next);
    }

    private static double any(Stream<Double> chances) {
        return 1 - chances.reduce(1.0, (none, chance) -> none * (1 - chance));
    }
}
