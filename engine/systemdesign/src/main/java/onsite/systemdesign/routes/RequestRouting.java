package onsite.systemdesign.routes;

import static onsite.systemdesign.faults.CandidateDesign.kind;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.RequestKind;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.RequestPathRequirement;

/// Decides which requests take the arrows that don't name any. One of the [DrawingConventions].
record RequestRouting(InterpretedDrawing drawing) {
    private static final Pattern COPY_NUMBER = Pattern.compile("(?i)[ #-]*\\d+$|[ -][a-cn]$");
    private static final Pattern DEAD_LETTERS = Pattern.compile("(?i)\\b(dlq|dead.?letters?)\\b");
    private static final Pattern TELEMETRY =
            Pattern.compile("(?i)\\b(elk|splunk|logging|tracing|jaeger|observability)\\b");
    private static final Pattern GATEWAY = Pattern.compile("(?i)gateway|proxy|web server");
    private static final Pattern CHECK = Pattern.compile("(?i)auth|limit|fraud|risk|valid");
    private static final Set<ComponentKind> SIDE_EFFECTS = RequestPathRequirement.kinds("queue or worker or external");

    /// Providers of the same thing, of which a request needs one.
    private static final List<Pattern> RIVALS = Stream.of(
                    "stripe|paypal|adyen|braintree|visa|mastercard|banks?", "apns|fcm", "ses|sendgrid|mailgun")
            .map(names -> Pattern.compile("(?i)\\b(" + names + ")\\b"))
            .toList();

    void apply() {
        drawing.forEachPart(this::skipOperations);

        drawing.forEachPart(this::routeByLabel);
        drawing.forEachPart(this::routeByName);
        drawing.forEachPart(this::skipOtherRoutes);
        drawing.forEachPart(this::keepReadsQuiet);
        drawing.forEachPart(this::balanceCopies);
        drawing.forEachPart(this::pointOutFanOut);
    }

    private static boolean isUnlabeled(Call call) {
        return call.kinds().isEmpty() && call.share() == 1;
    }

    private void skipOperations(Component part) {
        for (Call call : part.allCalls().filter(RequestRouting::isUnlabeled).toList()) {
            if (DEAD_LETTERS.matcher(call.to()).find()) {
                drawing.change(drawing.design().with(replacing(part, call, call.withShare(0))));
                drawing.remark("%s only gets failed messages, which aren't simulated.", drawing.callee(call));
            } else if (isTelemetry(drawing.callee(call))
                    && drawing.changeIfHarmless(replacing(part, call, call.withShare(0)))) {
                drawing.remark("%s only gets logs or traces, which aren't simulated.", drawing.callee(call));
            }
        }
    }

    private static boolean isTelemetry(Component part) {
        if (!part.is(ComponentKind.OTHER)) {
            return TELEMETRY.matcher(part.name()).find();
        }
        // An unsimulated part only matters if it would pass requests on.
        return part.allCalls().findAny().isPresent()
                && (TELEMETRY.matcher(part.name()).find() || part.name().matches("(?i).*(monitor|metric|alert).*"));
    }

    /// A part in front of “Web 1”, “Web 2” and “Web N” picks one of them. A database feeds all its replicas, though.
    private void balanceCopies(Component part) {
        if (kind(part).isDurable()) {
            return;
        }
        List<CallStep> steps = new ArrayList<>();
        for (CallStep step : part.calls()) {
            List<Call> copies = step instanceof Call call ? copiesOf(call, part) : List.of();
            if (copies.size() < 2) {
                steps.add(step);
            } else if (step.equals(copies.getFirst())) {
                steps.add(new CallStep.Choice(copies, false).map(call -> call.withShare(1.0 / copies.size())));
                drawing.remark(
                        "%s spreads its calls over %s and the others like it.",
                        part, drawing.callee(copies.getFirst()));
            }
        }
        drawing.change(drawing.design().with(part.withSteps(steps, part.misses())));
    }

    private List<Call> copiesOf(Call call, Component caller) {
        return caller.allCalls()
                .distinct()
                .filter(other -> other.share() == 1
                        && other.redirected(call.to()).equals(call)
                        && areCopies(drawing.callee(call), drawing.callee(other)))
                .toList();
    }

    /// Two services with similar names, but different calls, do different things.
    private static boolean areCopies(Component one, Component other) {
        if (one.is(ComponentKind.EXTERNAL)
                && other.is(ComponentKind.EXTERNAL)
                && RIVALS.stream()
                        .anyMatch(names -> names.matcher(one.name()).find()
                                && names.matcher(other.name()).find())) {
            return true;
        }
        String stem = COPY_NUMBER.matcher(one.name()).replaceFirst("");
        String otherStem = COPY_NUMBER.matcher(other.name()).replaceFirst("");
        boolean areNumbered = !stem.equals(one.name()) && !otherStem.equals(other.name());
        // A pasted “Web” is “Web 2”, but a second, unnamed queue or database has a job of its own.
        return (areNumbered || kind(one).isProgram())
                && stem.equals(otherStem)
                && kind(one) == kind(other)
                && calleeStems(one).equals(calleeStems(other));
    }

    private static Set<String> calleeStems(Component part) {
        return part.allCalls()
                .map(call -> COPY_NUMBER.matcher(call.to()).replaceFirst(""))
                .collect(Collectors.toSet());
    }

    static boolean isGateway(Component part) {
        return part.is(ComponentKind.BALANCER) || GATEWAY.matcher(part.name()).find();
    }

    /// An arrow labeled “clicks” only carries clicks.
    private void routeByLabel(Component part) {
        for (Call call : part.onwardCalls().filter(RequestRouting::isUnlabeled).toList()) {
            Set<String> types = drawing.design().requests().stream()
                    .map(RequestKind::name)
                    .filter(type -> drawing.written().names(type, part.name(), call.to()))
                    .collect(Collectors.toSet());
            if (!types.isEmpty()) {
                drawing.changeIfHarmless(replacing(part, call, call.withKinds(types)));
            }
        }
    }

    /// A load balancer or gateway sends posts to the “Post service”, and reads to the “Read API”.
    private void routeByName(Component gateway) {
        List<Call> routes = gateway.onwardCalls()
                .filter(call -> isRoute(call) && isUnlabeled(call))
                .toList();
        if (routes.size() < 2 || !isGateway(gateway)) {
            return;
        }
        for (Call call : routes) {
            Set<String> types = drawing.arriving(gateway).stream()
                    .filter(type -> isNamedFor(call.to(), type))
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!types.isEmpty() && drawing.changeIfHarmless(replacing(gateway, call, call.withKinds(types)))) {
                drawing.say("Going by its name, %s only gets “%s” requests. To change that, select its arrow."
                        .formatted(MetricFormat.label(call.to()), String.join("” and “", types)));
            }
        }
    }

    private boolean isNamedFor(String service, String type) {
        String role = drawing.writes().contains(type) ? "write" : "read|query";
        return Pattern.compile("(?i)\\b(%s|%s)(s|ing)?\\b".formatted(Pattern.quote(type), role))
                .matcher(service)
                .find();
    }

    /// A gateway sends a request to one service. The others are for features that the interview doesn't cover.
    private void skipOtherRoutes(Component gateway) {
        List<Call> routes = gateway.onwardCalls()
                .filter(call -> isRoute(call) && !CHECK.matcher(call.to()).find())
                .toList();
        if (routes.size() < 2) {
            return;
        }
        Set<String> arriving = drawing.arriving(gateway);
        Set<String> unrouted = arriving.stream()
                .filter(type -> routes.stream().noneMatch(call -> call.kinds().contains(type)))
                .collect(Collectors.toSet());
        boolean isGateway = gateway.is(ComponentKind.BALANCER) || unrouted.isEmpty();
        if (!isGateway || unrouted.equals(arriving)) {
            return;
        }
        for (Call call : routes.stream().filter(RequestRouting::isUnlabeled).toList()) {
            Call rest = unrouted.isEmpty() ? call.withShare(0) : call.withKinds(unrouted);
            if (drawing.changeIfHarmless(replacing(gateway, call, rest))) {
                drawing.remark(
                        unrouted.isEmpty()
                                ? "%s sends none of this interview's requests to %s."
                                : "%s sends all other requests to %s.",
                        gateway,
                        drawing.callee(call));
            }
        }
    }

    private boolean isRoute(Call call) {
        return call.waits() && kind(drawing.callee(call)).isProgram();
    }

    /// A service that takes reads and writes only queues work, or calls a third party, for the writes.
    private void keepReadsQuiet(Component service) {
        List<Call> effects = service.allCalls()
                .filter(call -> isUnlabeled(call) && SIDE_EFFECTS.contains(kind(drawing.callee(call))))
                .toList();
        if (effects.isEmpty() || !kind(service).isProgram()) {
            return;
        }
        Set<String> arriving = drawing.arriving(service);
        if (Collections.disjoint(arriving, drawing.reads()) || Collections.disjoint(arriving, drawing.writes())) {
            return;
        }
        for (Call call : effects) {
            if (drawing.changeIfHarmless(replacing(service, call, call.withKinds(drawing.writes())))) {
                drawing.remark(
                        "%s only calls %s for writes. To change that, select the arrow.",
                        service, drawing.callee(call));
            }
        }
    }

    /// Several services, queues or providers may be steps or alternatives. Only the candidate knows which.
    private void pointOutFanOut(Component part) {
        if (!kind(part).isProgram() && !part.is(ComponentKind.BALANCER)) {
            return;
        }
        for (ComponentKind kind : List.of(ComponentKind.SERVICE, ComponentKind.QUEUE, ComponentKind.EXTERNAL)) {
            List<String> callees = part.onwardCalls()
                    .filter(call -> call.share() == 1 && drawing.callee(call).is(kind))
                    .filter(call -> call.kinds().isEmpty()
                            || (kind != ComponentKind.SERVICE && call.kinds().equals(drawing.writes())))
                    .map(call -> MetricFormat.label(call.to()))
                    .distinct()
                    .toList();
            if (callees.size() > 1) {
                drawing.say(
                        "%s calls %s and %s every time. If it picks one, set a request type or a share on each arrow."
                                .formatted(
                                        MetricFormat.label(part.name()),
                                        String.join(", ", callees.subList(0, callees.size() - 1)),
                                        callees.getLast()));
            }
        }
    }

    private Component replacing(Component part, Call old, Call changed) {
        return drawing.part(part.name()).withCalls(call -> call.equals(old) ? changed : call);
    }
}
