package onsite.tests;

/// A graph as adjacency lists: node i has the value i and is adjacent to `neighbors[i]`.
///
/// @param neighbors must not be modified
@SuppressWarnings("ArrayRecordComponent") // see ListValue
public record GraphValue(int[][] neighbors) {}
