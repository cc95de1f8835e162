package onsite.catalog.yaml;

/// Receives the errors found in one file.
@FunctionalInterface
public interface ErrorSink {
    /// @param line 1-based; 0 for the whole file
    /// @param sentence names the offending value and the fix, without a final period
    void at(int line, String sentence);
}
