package onsite.exercise;

import java.util.Map;

/// Describes how to draw one argument of a problem, or its answer.
///
/// @param of a parameter's name, or [#ANSWER]
/// @param options as `content/problems/README.md` lists them for the shape
public record Picture(String of, Shape shape, Map<String, String> options) {
    public static final String ANSWER = "answer";

    public enum Shape implements KebabCaseEnum {
        TREE,
        LIST,
        RANDOM_LIST,
        JOINED_LISTS,
        GRID,
        CELLS,
        EDGES,
        ADJACENCY_LIST,
        ADJACENCY_MATRIX,
        PARENTS,
        INTERVALS,
        HEIGHTS
    }

    public Picture {
        options = Map.copyOf(options);
    }
}
