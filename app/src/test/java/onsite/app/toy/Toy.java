package onsite.app.toy;

import java.util.List;
import onsite.exercise.Slug;

/// One exercise of the sample type.
///
/// @param slug the name of its folder
public record Toy(Slug slug, About about) {
    /// The contents of `toy.yaml`.
    public record About(String name, List<String> aliases, String statement, List<String> hints) {
        public About {
            aliases = List.copyOf(aliases);
            hints = List.copyOf(hints);
        }
    }
}
