package onsite.app.study.lists;

/// The visible range of rows in a long list; the rest are collapsed.
///
/// @param to exclusive
public record VisibleRowRange(int from, int to) {
    /// This few rows aren't worth collapsing.
    private static final int FEW = 2;

    /// About `most` rows: the first ones, or those around the next step.
    ///
    /// @param next its index; negative if it's not in this list
    public static VisibleRowRange of(int size, int next, int most) {
        int from = next < most ? 0 : Math.min(next - FEW, size - most);
        int to = from + most;
        return new VisibleRowRange(from <= FEW ? 0 : from, size - to <= FEW ? size : to);
    }
}
