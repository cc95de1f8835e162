package onsite.systemdesign.routes;

import java.util.List;
import java.util.Map;
/// What a model passed on about a design, as far as its boxes and quotes could be verified. The components are part of
/// the data format.
///
/// @param kinds by box, in the model's words
/// @param routes by request, or [#BACKGROUND]
/// @param machines by box; only in older events

public record RouteNotes(Map<String, String> kinds, Map<String, List<Step>> routes, Map<String, Quoted> machines) {
    /// The route of the work that no request starts.
    public static final String BACKGROUND = "background";

    /// A value with words of the candidate. Nothing says that they support it.
    public record Quoted(String value, String quote) {}

    /// @param given whether it reads data that the interview takes as given
    /// @param quote empty if it only rests on an arrow
    /// @param settings only in older events
    public record Step(
            String from,
            String to,
            boolean reads,
            boolean writes,
            boolean given,
            boolean onMiss,
            String quote,
            Map<String, Quoted> settings) {
        public Step {
            settings = Map.copyOf(settings);
        }
    }

    public RouteNotes {
        kinds = Map.copyOf(kinds);
        routes = Map.copyOf(routes);
        machines = Map.copyOf(machines);
    }
}
