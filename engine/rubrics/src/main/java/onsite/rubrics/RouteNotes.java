package onsite.rubrics;

import java.util.List;
import java.util.Map;
/// A model's notes on a design, as far as [RouteRequest#check] could verify them.
///
/// @param kinds by box, in the model's words
/// @param routes by request, or [#BACKGROUND]
/// @param machines by box

public record RouteNotes(Map<String, String> kinds, Map<String, List<Step>> routes, Map<String, Quoted> machines) {
    /// The route of the work that no request starts.
    public static final String BACKGROUND = "background";

    /// A value with words of the candidate. Nothing says that they support it.
    public record Quoted(String value, String quote) {}

    /// @param given whether it reads data that the interview takes as given
    /// @param quote empty if it only rests on an arrow
    /// @param settings by their keys in the prompt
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
