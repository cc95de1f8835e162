package onsite.systemdesign.routes;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.CycleResolver;
import onsite.simulation.design.RequestKind;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ScaleParameters;

/// Turns the arrows that people draw into the calls that they mean. On a whiteboard, an arrow may show who asks, or
/// where the data goes, and nobody draws a cache miss. The result is a guess, which the interviewer says back.
public final class DrawingConventions {
    /// @param design without cycles
    public record Reading(Architecture design, List<String> remarks, Set<String> bypassed) {}

    private DrawingConventions() {}

    /// Also picks the entrance of each request, if the clients have several.
    public static Reading read(Cast cast, DrawnArrows written, DesignInterview interview, ScaleParameters scale) {
        Architecture best = cast.design();
        for (RequestKind type : cast.design().requests()) {
            for (String entrance : cast.entrances()) {
                if (entrance.equals(type.entry())) {
                    continue;
                }
                Architecture other =
                        best.withRequests(each -> each.name().equals(type.name()) ? each.enteringAt(entrance) : each);
                int gain = unmet(best, written, interview, scale) - unmet(other, written, interview, scale);
                boolean isUnused = cast.ownEntrances().contains(entrance)
                        && best.requests().stream()
                                .noneMatch(each -> each.entry().equals(entrance));
                boolean isNamed = written.names(type.name(), RouteStep.CLIENTS, entrance)
                        || (DrawnArrows.mentions(entrance, type.name())
                                && !DrawnArrows.mentions(type.entry(), type.name()));
                if (gain > 0 || (gain == 0 && (isUnused || isNamed))) {
                    best = other;
                }
            }
        }
        return read(best, written, interview, scale);
    }

    private static int unmet(
            Architecture drawn, DrawnArrows written, DesignInterview interview, ScaleParameters scale) {
        return new InterpretedDrawing(drawn, written, interview, scale)
                .unmet(read(drawn, written, interview, scale).design())
                .size();
    }

    public static Reading read(
            Architecture drawn, DrawnArrows written, DesignInterview interview, ScaleParameters scale) {
        var drawing = new InterpretedDrawing(drawn, written, interview, scale);
        new ArrowDirections(drawing).apply();
        drawing.change(CycleResolver.resolve(drawing.design()));
        new BackgroundArrows(drawing).apply();
        new RequestRouting(drawing).apply();
        new CacheAside(drawing).apply();
        return new Reading(drawing.design(), drawing.remarks(), bypassed(drawn, drawing.design()));
    }

    /// The parts that are connected in the drawing, but may look unconnected once it's read.
    private static Set<String> bypassed(Architecture drawn, Architecture read) {
        Set<String> names = new HashSet<>();
        for (Component part : read.components().values()) {
            if (drawn.component(part.name())
                    .allCalls()
                    .anyMatch(call -> !call.to().equals(part.name()))) {
                names.add(part.name());
            }
            for (Call call : part.allCalls().toList()) {
                boolean isPushedToCdn =
                        read.component(call.to()).is(ComponentKind.CDN) && !part.is(ComponentKind.BALANCER);
                if (call.share() == 0 || isPushedToCdn) {
                    names.add(call.to());
                }
            }
        }
        return names;
    }
}
